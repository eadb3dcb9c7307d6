<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.kodama</groupId>
  <artifactId>kodama-parent</artifactId>
  <version>0.6.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Kodama</name>
  <description>A real-time chat server that people host themselves</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
    </license>
  </licenses>

  <!-- In build order. The local cluster only starts the server's jar and does not depend on its code, so the server's integration
       tests can use it. The client depends only on the wire contract. -->
  <modules>
    <module>testing</module>
    <module>deploy/local</module>
    <module>deploy/cassandra</module>
    <module>deploy/check</module>
    <module>client</module>
    <module>api-client</module>
    <module>server</module>
    <module>cassandra</module>
    <module>bench</module>
    <module>bench/jmh</module>
    <module>verify</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <vertx.version>5.2.3</vertx.version>
    <netty.version>4.2.22.Final</netty.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <jackson.version>2.23.1</jackson.version>
    <jspecify.version>1.0.1</jspecify.version>
    <postgresql.version>42.7.15</postgresql.version>
    <picocli.version>4.7.7</picocli.version>
    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.4.1</awaitility.version>
    <archunit.version>1.5.1</archunit.version>
    <jmh.version>1.37</jmh.version>
    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <errorprone>
      -Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/generated-sources/.*|${errorprone.skipped}
      -XepOpt:NullAway:OnlyNullMarked=true -Xep:UnusedVariable:ERROR -Xep:MissingSummary:OFF -Xep:FutureReturnValueIgnored:OFF
      ${errorprone.unused}
    </errorprone>
    <!-- A regular expression for files that are not linted. The default test tier skips unchanged packages. -->
    <errorprone.skipped>none</errorprone.skipped>
    <!-- Disables the most expensive checks for libraries that Kodama does not use: Guava, Truth, Joda-Time, Protocol Buffers, RxJava,
         Flogger, Mockito, Android, AutoValue, JUnit 3 and 4, and Error Prone's own API and annotations. -->
    <errorprone.unused>
      -Xep:ForOverride:OFF -Xep:DistinctVarargsChecker:OFF -Xep:TruthIncompatibleType:OFF -Xep:TruthAssertExpected:OFF
      -Xep:ChainedAssertionLosesContext:OFF -Xep:FloatingPointAssertionWithinEpsilon:OFF -Xep:ShouldHaveEvenArgs:OFF
      -Xep:FutureTransformAsync:OFF -Xep:JodaPlusMinusLong:OFF -Xep:JodaToSelf:OFF -Xep:JodaWithDurationAddedLong:OFF
      -Xep:JodaDurationWithMillis:OFF -Xep:JodaDateTimeConstants:OFF -Xep:PrivateSecurityContractProtoAccess:OFF
      -Xep:ProtoBuilderReturnValueIgnored:OFF -Xep:MixedDescriptors:OFF -Xep:ProtoTruthMixedDescriptors:OFF
      -Xep:LiteByteStringUtf8:OFF -Xep:RxReturnValueIgnored:OFF -Xep:FloggerArgumentToString:OFF
      -Xep:DirectInvocationOnMock:OFF -Xep:MockNotUsedInProduction:OFF -Xep:DoNotMock:OFF
      -Xep:WakelockReleasedDangerously:OFF -Xep:IsLoggableTagLength:OFF -Xep:AutoValueSubclassLeaked:OFF
      -Xep:ASTHelpersSuggestions:OFF -Xep:MemoizeConstantVisitorStateLookups:OFF -Xep:MisformattedTestData:OFF
      -Xep:JUnit3TestNotRun:OFF -Xep:JUnit4TestsNotRunWithinEnclosed:OFF -Xep:JUnitIncompatibleType:OFF
      -Xep:RestrictedApi:OFF -Xep:IncompatibleArgumentType:OFF -Xep:CompileTimeConstant:OFF
      -Xep:LenientFormatStringValidation:OFF -Xep:ExpensiveLenientFormatString:OFF -Xep:FormatStringShouldUsePlaceholders:OFF
      -Xep:CheckNotNullMultipleTimes:OFF -Xep:MixedMutabilityReturnType:OFF
    </errorprone.unused>
    <!-- Tests start dozens of JVMs that live for seconds. The optimizing compiler would take most of two cores, and bytecode
         verification an eighth of each startup. Verification stays on for the package check. -->
    <short.jvm>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote</short.jvm>
    <!-- Set by scripts/test where the kernel offers transparent huge pages. -->
    <huge.pages/>
    <password.cost/>
    <shadow.reads/>
    <!-- In the test JVM, search indexing ignores the machine's load. Server processes and the long tier throttle it. -->
    <unthrottled.index>true</unthrottled.index>
    <!-- scripts/test sets a directory in memory, if there is room. -->
    <tests.tmpdir>${java.io.tmpdir}</tests.tmpdir>
    <tests.heap>1g</tests.heap>
    <!-- Set by the profile coverage. -->
    <coverage.agent/>
    <!-- The default test tier. The profiles system-tier and long-tier select the others. -->
    <tests.included/>
    <tests.excluded>system | long</tests.excluded>
    <!-- *Test: no I/O. *ContractTest, *IT: real services that the tests start. -->
    <tests.classes>**/*Test.java,**/*IT.java</tests.classes>
    <!-- For cassandra, bench and verify. The default tier leaves them out, so the system tier also runs their untagged tests. -->
    <tool.tests.included/>
    <!-- The server's tests can be skipped separately, so that a second Maven process can run the other modules in parallel. -->
    <skipTests>false</skipTests>
    <skipServerTests>${skipTests}</skipServerTests>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.kodama</groupId>
        <artifactId>kodama-testing</artifactId>
        <version>${project.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-stack-depchain</artifactId>
        <version>${vertx.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>org.postgresql</groupId>
        <artifactId>postgresql</artifactId>
        <version>${postgresql.version}</version>
      </dependency>
      <dependency>
        <groupId>org.yaml</groupId>
        <artifactId>snakeyaml</artifactId>
        <version>2.7</version>
      </dependency>
      <dependency>
        <groupId>org.apache.cassandra</groupId>
        <artifactId>java-driver-core</artifactId>
        <version>4.19.4</version>
        <exclusions>
          <!-- Unused: the native clock for driver timestamps, and the reactive API. -->
          <exclusion>
            <groupId>com.github.jnr</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.reactivestreams</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>${awaitility.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
        <scope>test</scope>
      </dependency>
      <!-- Tika and Commons Compress depend on different versions. -->
      <dependency>
        <groupId>commons-io</groupId>
        <artifactId>commons-io</artifactId>
        <version>2.22.0</version>
      </dependency>
      <!-- POI logs through this API, and needs a newer one than Vert.x selects. -->
      <dependency>
        <groupId>org.apache.logging.log4j</groupId>
        <artifactId>log4j-api</artifactId>
        <version>2.26.1</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <includes>
              <include>${tests.classes}</include>
            </includes>
            <groups>${tests.included}</groups>
            <excludedGroups>${tests.excluded}</excludedGroups>
            <forkCount>1</forkCount>
            <redirectTestOutputToFile>true</redirectTestOutputToFile>
            <!-- With the default sizes, loading and compiling classes causes full collections. -->
            <argLine>@{coverage.agent} -Xms512m -Xmx${tests.heap} -XX:MetaspaceSize=256m -XX:ReservedCodeCacheSize=240m ${huge.pages} ${short.jvm} ${password.cost} "-Djava.io.tmpdir=${tests.tmpdir}" --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED</argLine>
            <!-- JVM options for the servers that tests start. -->
            <environmentVariables>
              <KODAMA_JAVA_OPTS>${short.jvm} ${password.cost} ${shadow.reads}</KODAMA_JAVA_OPTS>
            </environmentVariables>
            <!-- Otherwise the report of each class repeats the class path and the output file. -->
            <enablePropertiesElement>false</enablePropertiesElement>
            <enableOutErrElements>false</enableOutErrElements>
            <trimStackTrace>false</trimStackTrace>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <java>
              <includes>
                <include>src/*/java/**/*.java</include>
              </includes>
              <googleJavaFormat>
                <version>1.36.1</version>
              </googleJavaFormat>
            </java>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>

  <profiles>
    <!-- Fails with an explanation. .mvn/jvm.config lets an older JVM ignore the options that it lacks. -->
    <profile>
      <id>old-jdk</id>
      <activation>
        <jdk>(,25)</jdk>
      </activation>
      <properties>
        <spotless.check.skip>true</spotless.check.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>require-jdk</id>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireJavaVersion>
                      <version>[25,)</version>
                      <message>Kodama needs JDK 25 or newer, but Maven runs on ${java.version}. Use ./kodama build or ./kodama test, which find or install one. Run plain Maven as: scripts/with-toolchain mvn …</message>
                    </requireJavaVersion>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Without a UTF-8 locale, Java on Linux cannot open the non-ASCII file names that tests use. -->
    <profile>
      <id>linux</id>
      <activation>
        <os>
          <name>linux</name>
        </os>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <environmentVariables>
                <LC_ALL>C.UTF-8</LC_ALL>
              </environmentVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Test tiers: see docs/contribute/testing.md. -->
    <profile>
      <id>system-tier</id>
      <properties>
        <tests.included>system</tests.included>
        <!-- Argon2 would take a third of the CPU time of a test server. The other tiers and the package check use the real cost. -->
        <password.cost>-Dkodama.test.password-memory-kib=64</password.cost>
        <!-- Server processes compare each hit of the history cache with the store, as the test JVM does. -->
        <shadow.reads>-ea:io.kodama.core.api.history...</shadow.reads>
        <tests.excluded>long</tests.excluded>
      </properties>
    </profile>
    <profile>
      <id>long-tier</id>
      <properties>
        <tests.included>long</tests.included>
        <tool.tests.included>long</tool.tests.included>
        <tests.excluded/>
        <unthrottled.index>false</unthrottled.index>
      </properties>
    </profile>
    <!-- ./kodama test with the option coverage. Measures the test JVMs, not the processes that they start. -->
    <profile>
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>0.8.16</version>
            <configuration>
              <propertyName>coverage.agent</propertyName>
              <includes>
                <include>io/kodama/**</include>
              </includes>
            </configuration>
            <executions>
              <execution>
                <goals>
                  <goal>prepare-agent</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Runs tests on the output of an earlier build and leaves it unchanged: mvn -P'prebuilt,!gates' compile surefire:test.
         A failed test does not stop later modules; TestSummary reports it. -->
    <profile>
      <id>prebuilt</id>
      <properties>
        <maven.resources.skip>true</maven.resources.skip>
        <maven.main.skip>true</maven.main.skip>
        <mdep.skip>true</mdep.skip>
        <codegen.skip>true</codegen.skip>
        <maven.test.failure.ignore>true</maven.test.failure.ignore>
      </properties>
    </profile>
    <!-- Builds the artifacts that users of the Java clients need. Used by ./kodama package. -->
    <profile>
      <id>publish</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>flatten-maven-plugin</artifactId>
            <version>1.10.2</version>
            <configuration>
              <flattenMode>ossrh</flattenMode>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
            <executions>
              <execution>
                <phase>process-resources</phase>
                <goals>
                  <goal>flatten</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-deploy-plugin</artifactId>
            <version>3.2.0</version>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.5.0</version>
            <executions>
              <execution>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <doclint>none</doclint>
              <quiet>true</quiet>
              <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
            </configuration>
            <executions>
              <execution>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Quality gates, active unless -Dquick is given: formatting, Maven's version, dependency convergence, and javac, Error Prone
         and NullAway warnings as errors. -Dquick also skips the tests. -->
    <profile>
      <id>gates</id>
      <activation>
        <property>
          <name>!quick</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <phase>validate</phase>
                <goals>
                  <goal>check</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>rules</id>
                <phase>validate</phase>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireMavenVersion>
                      <version>[3.10,)</version>
                      <message>Kodama needs Maven 3.10 or newer, but this is ${maven.version}. Run it as: scripts/with-toolchain mvn …</message>
                    </requireMavenVersion>
                    <dependencyConvergence/>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <!-- Error Prone runs in Maven's JVM. .mvn/jvm.config exports the javac packages that it needs. -->
              <compilerArgs>
                <arg>-Xlint:all,-processing,-serial,-classfile,-requires-automatic,-this-escape,-path,-options</arg>
                <arg>-Werror</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>${errorprone} -Xep:NullAway:ERROR -XepOpt:NullAway:JSpecifyMode=false</arg>
                  </compilerArgs>
                </configuration>
              </execution>
              <!-- Tests are linted, but their nullness is not type-checked. -->
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>${errorprone} -Xep:NullAway:OFF</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>quick</id>
      <activation>
        <property>
          <name>quick</name>
        </property>
      </activation>
      <properties>
        <maven.test.skip>true</maven.test.skip>
      </properties>
    </profile>
  </profiles>
</project>
