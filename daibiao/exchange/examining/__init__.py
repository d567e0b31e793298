"""One line judged: its names looked up, its doubts asked, what people have decided applied."""
