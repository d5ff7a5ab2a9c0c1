"""Grades a class: reads notebooks as data, checks their answers, keeps the gradebook and writes reports.

A grade depends on the record of what was asked, the submission, the present checks and the instructor's decisions.

- `tasks/assignment_file.py`: The format of the file that goes out.
- `handouts.py`, `classroom/assigned.py`: Write that file, and the record of each learner's values, texts and
  faults.
- `course/assignments/received.py`, `course/transfer/`: Open it in a working folder, and write the file that
  comes back.
- `tasks/receipt.py`: What a hand-in says that the learner received, and what their Check showed.
- `gradebook/uploads.py`: Owns the time of each upload, which is identified by its content.
- `execution/reader.py`: Turns each upload into an attempt with a trusted time, and names every other file.
- `execution/grader.py`, `scores/final_grades.py`: Grade each attempt alone; choose among the scores, and give the grade
  its state.
- `audit.py`: Gives every lost point a reason, or makes the grade pending. It must not call the code that scores.

Every cache of results is keyed on `Task.variant_digest`, which covers the complete task as one learner has it, and not
on its seed or its values.

`tests/grading/test_term_model.py` and `test_histories.py` test these modules with random terms and histories, and
`test_whole_class.py` with a class in each plan.
"""
