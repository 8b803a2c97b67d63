"""Messages about calls between apps."""

LINES = {"trace-call": "{pod} calls {name} at {address}: {result}"}

PARTS = {
    "hop-app-hangs": "accepted the connection but never responded",
    "hop-app-closes": "closed the connection without a response",
    "hop-app-overloaded": "is overloaded, and dropped the request",
    "hop-call-loop": "stopped here, because the apps call each other in a loop",
}
