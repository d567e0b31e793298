"""Pages for one row of any register: details, form, attachments and workflow steps."""
