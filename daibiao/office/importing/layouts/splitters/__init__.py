"""Tables that feed a second register, and lines that hold several records or part of one."""
