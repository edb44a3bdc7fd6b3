name: Install Maven
description: Puts the Maven that the build needs first on the PATH, because a runner may have an older one.
runs:
  using: composite
  steps:
    # Outside the checkout, whose build refuses an older Maven.
    - working-directory: ${{ runner.temp }}
      shell: bash
      env:
        VERSION: 3.10.3
      run: |
        mvn -B -ntp -q dependency:copy "-Dartifact=org.apache.maven:apache-maven:$VERSION:tar.gz:bin" -DoutputDirectory=.
        tar -xf "apache-maven-$VERSION-bin.tar.gz"
        echo "$RUNNER_TEMP/apache-maven-$VERSION/bin" >> "$GITHUB_PATH"
