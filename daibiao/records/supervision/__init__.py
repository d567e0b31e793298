"""Inspections, special reports, appraisals, projects and findings."""
