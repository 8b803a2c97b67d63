# This file defines what happens. The text is in en.md and ko.md, under headings with the same names.
# While `lesson try` is running, the page updates whenever you save a file.
minutes: 3
picture: how-many            # a drawing from the course; omit it to get the default drawing
shows: [users, services]     # what the diagram shows besides the workers and their pods

steps:
  - id: open                 # choose any step ID; the text for this step goes under "## open"
    names: [web]             # show the names of these pods
    say: {light: [service/web]}

  - id: delete
    names: [web]
    predict:                 # First, the learner predicts what will happen.
      right: b
      outcomes:              # The lab decides the answer: exactly one of these must be true at the end.
        a: 'pods("web").size() == 5'
        b: 'pods("web").size() == 6'
    do:                      # Then the learner acts. Any method that reaches the goal counts.
      control: delete-pod web
      goal: 'pods("web").exists(p, p.age < 60)'
      near:                  # Near misses. Each one gets a message in en.md and ko.md.
        other: 'pods("cart").exists(p, p.age < 60)'
      solution: [kubectl delete pod -l app=web --field-selector spec.nodeName=worker-1]
      also:                  # `lesson prove` checks that `also` reaches the goal and that `half` doesn't
        - [kubectl delete pod -l app=web]
      half:
        other: [kubectl delete pod -l app=cart]
    run: {for: 15s, speed: 1}
    after: {light: [service/web]}

  - id: told
    debrief: [delete]        # compare the prediction with what happened
    rule: {}
