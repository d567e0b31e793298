"""The fact sheet (依据清单): numbered facts from which anybody can write a paper.

`selection.py` chooses the facts for the sections of `facts/contents.toml`. `entries.py` and
`left_out_items.py` keep their numbers and the clerk's choices, `request.py` words the request to a
chat model, and `answer.py` reads the reply.

Every request passes `outgoing.py`, which removes what must stay in the office. `cases.py` finds the
text that needs the clerk's consent, and `held_texts.py` recognises it where it was retyped.
"""
