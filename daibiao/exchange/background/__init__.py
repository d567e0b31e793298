"""An import in the browser: a job that is started, looked at, answered and written."""
