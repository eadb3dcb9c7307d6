name: Feature request
description: Propose a feature or an improvement.
labels: [enhancement]
body:
  - type: textarea
    id: problem
    attributes:
      label: Problem
      description: What do you need to do, and which workaround do you use today?
    validations:
      required: true
  - type: textarea
    id: proposal
    attributes:
      label: Proposed solution
