@echo off
rem Runs the command from this checkout, and builds its image if that is missing.
rem After a change to the sources, run "mvn -DskipTests package" yourself.
setlocal
if not exist "%~dp0election-cli\target\image\bin\election.cmd" (
  echo Building the command with Maven. This takes half a minute, plus any downloads, and is done once. 1>&2
  call mvn -B -ntp -Dmaven.test.skip -f "%~dp0pom.xml" -pl election-cli -am package 1>&2
  if errorlevel 1 exit /b 1
)
rem Without "call", which would expand the arguments a second time.
"%~dp0election-cli\target\image\bin\election.cmd" %*
