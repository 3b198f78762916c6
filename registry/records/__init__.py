"""案件と記録票: a proposal from its plan to the register, one package a subject.

In the order of the work: `planning`, `proposals`, `sheets`, `papers`, `review`, `register`, `contracts`, `surveys`.
`pairs` keeps a contract and its 電算結合 together.
"""
