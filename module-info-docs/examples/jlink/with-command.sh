# Links the program, its transport and the command into one image. First add the jars of your transport and of election-cli to `lib`.
# Here the transport is the UDP example. The last command runs a member over UDP, and lets it run `election health` against itself.
#
# Without an image, start the command like this:
#   java --module-path lib --module io.github.election4j.cli/io.github.election4j.cli.Main
#
# Neither way uses the script bin/election of the command's own image. So JAVA_TOOL_OPTIONS reaches the member too, the locale may not be UTF-8
# (set LC_ALL=C.UTF-8), and in a container orphans are not reaped (use `docker run --init`).
set -eu

jlink --module-path lib \
  --add-modules com.example.app,io.github.election4j.core,io.github.election4j.examples.udp,io.github.election4j.cli \
  --launcher election=io.github.election4j.cli/io.github.election4j.cli.Main \
  --exclude-files='glob:**.debuginfo' --output with-command
with-command/bin/java -Dtransport=udp --module com.example.app
with-command/bin/election run --transport udp --id a --member a=127.0.0.1:7400 --state state \
  -- with-command/bin/election health --transport udp --member a=127.0.0.1:7400 > /dev/null
