# Starts three members of the image and kills the leader, so that `a` takes over. The arguments go to the JVM of `a`.
member() {
  id=$1
  shift
  image/bin/java "$@" --module com.example.app/com.example.app.Service "$id" > "$id.txt" &
}
await() {
  until grep --quiet --no-messages "$2" "$1.txt"; do sleep 0.1; done
}

rm -rf state a.txt b.txt c.txt
member c
c=$!
member b
b=$!
await b 'b works'
member a "$@"
a=$!
await a leads
kill -s KILL "$b"
await a 'a works'
kill "$a" "$c"
wait
