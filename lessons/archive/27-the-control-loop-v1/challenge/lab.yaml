# The two workers of the lesson.
workers: [{zone: a}, {zone: a}]
placement: {}
