"""Pages for deputies' dossiers, announcements and scores."""
