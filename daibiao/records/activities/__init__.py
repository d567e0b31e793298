"""Trainings, deputies' activities, campaigns, materials, bulletins and received documents."""
