"""Prepare the numbered list of facts (依据清单) that a chat model writes from; read its reply.

`selection.py` chooses the facts for the sections of `facts/contents.toml`. `entries.py` and
`left_out_items.py` keep their numbers and the clerk's choices, `request.py` words the request to a
chat model, and `answer.py` reads the reply.

Every request passes `outgoing.py`, which removes what must stay in the office. `cases.py` finds the
text that needs the clerk's consent, and `held_texts.py` recognises it where it was retyped.
"""
