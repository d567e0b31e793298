"""An import in the browser: a job that is started, previewed, answered and written."""
