"""Tables laid out in a way of their own, made plain: a line a record, a column a fact."""
