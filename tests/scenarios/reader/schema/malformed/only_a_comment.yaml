# Nothing but a comment.
# expect: 0:0: the file is empty; a scenario begins with 'apiVersion: nines/v1'
