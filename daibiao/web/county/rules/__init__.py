"""Pages for the parameters, standards and templates that a county sets."""
