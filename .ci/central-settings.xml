<?xml version="1.0" encoding="UTF-8"?>
<!-- Maven settings of the release workflow: the token for the Central Portal comes from the environment. -->
<settings xmlns="http://maven.apache.org/SETTINGS/1.0.0">
  <servers>
    <server>
      <id>central</id>
      <username>${env.CENTRAL_USERNAME}</username>
      <password>${env.CENTRAL_PASSWORD}</password>
    </server>
  </servers>
</settings>
