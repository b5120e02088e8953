pluginManagement { repositories { mavenCentral() } }

rootProject.name = "reminders"
