plugins {
    kotlin("jvm") version "2.4.21"
    application
}

repositories {
    mavenLocal { content { includeGroup("io.balsa") } }
    mavenCentral()
}

dependencies {
    for (module in listOf("codecs", "rocksdb", "testkit")) {
        implementation("io.balsa:balsa-$module:${property("balsaVersion")}")
    }
    implementation(enforcedPlatform("com.fasterxml.jackson:jackson-bom:${property("jacksonVersion")}"))
    implementation("com.fasterxml.jackson.module:jackson-module-kotlin")
}

application {
    mainClass = "MainKt"
    applicationDefaultJvmArgs = listOf("--add-opens", "java.base/jdk.internal.misc=ALL-UNNAMED")
}
