"""Forms for one row of any register, roll calls and workflow steps."""
