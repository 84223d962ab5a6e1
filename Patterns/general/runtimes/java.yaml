# The JVM, Spring and Hibernate.
rules:
  - match:
      - 'has been compiled by a more recent version of the Java Runtime'
      - 'Unsupported major.minor version'
    class: module-missing
    title: The program was compiled for a newer Java
    meaning: >-
      The Java of the image is older than the JDK of the build. Class file version 55 is Java 11, 61 is 17, 65 is 21,
      and 69 is 25.
    fix: >-
      Use a newer Java image in the last FROM line, with at least the version of the build, and rebuild the image.
    examples:
      match:
        - 'Exception in thread "main" java.lang.UnsupportedClassVersionError: shop/Main has been compiled by a more recent version of the Java Runtime (class file version 65.0), this version of the Java Runtime only recognizes class file versions up to 61.0'

  - match: 'Error: Could not find or load main class {name}'
    class: module-missing
    title: Java cannot find the main class {name}
    meaning: The class is not on the class path, or another argument was taken for its name.
    fix: >-
      Give the full class name with its package, and check -cp against the paths in the image. On Linux, class path
      entries are separated by colons.
    examples:
      match:
        - 'Error: Could not find or load main class com.shop.Main'

  - match:
      - 'java.lang.NoClassDefFoundError: javax/xml/bind'
      - 'java.lang.ClassNotFoundException: javax.xml.bind'
    class: module-missing
    title: This Java version no longer includes JAXB
    meaning: Java 11 removed the javax.xml.bind packages.
    fix: Add jaxb-api and jaxb-runtime 2.3 to the dependencies, or upgrade the library that needs them.
    examples:
      match:
        - 'Exception in thread "main" java.lang.NoClassDefFoundError: javax/xml/bind/JAXBException'

  - match:
      - 'java.lang.NoSuchMethodError'
      - 'java.lang.AbstractMethodError'
    class: module-missing
    title: Two Java libraries have incompatible versions
    meaning: The code was compiled against a different version of a class than the one that was loaded.
    fix: >-
      Find the library of that class with `mvn dependency:tree` or `gradle dependencies`, and make all modules use one
      version of it.
    examples:
      match:
        - |
          api-1  | Exception in thread "main" java.lang.NoSuchMethodError: 'void org.yaml.snakeyaml.Yaml.load()'
          api-1 exited with code 1

  - match: 'java.lang.reflect.InaccessibleObjectException'
    class: module-missing
    title: A library is too old for this Java version
    meaning: Since Java 16, libraries cannot access the internals of the JDK by default.
    fix: >-
      Upgrade the library in the trace, or add --add-opens for the one package in the message, such as
      --add-opens=java.base/java.lang=ALL-UNNAMED.
    examples:
      match:
        - 'java.lang.reflect.InaccessibleObjectException: Unable to make field accessible: module java.base does not "opens java.lang" to unnamed module'

  - match:
      - 'No suitable driver found for'
      - 'Cannot load driver class: {name}'
      - 'claims to not accept jdbcUrl'
      - 'URL must start with ''jdbc'''
    class: module-missing
    title: No JDBC driver accepts the database URL
    meaning: The driver is not in the application, or the URL is not a JDBC URL.
    fix: Write the URL like jdbc:DRIVER://HOST:PORT/DATABASE, and add the driver as a runtime dependency.
    examples:
      match:
        - 'java.sql.SQLException: No suitable driver found for postgres://db/shop'

  - match:
      - 'Fontconfig head is null'
      - 'NoClassDefFoundError: Could not initialize class sun.awt.X11FontManager'
      - 'NoClassDefFoundError: Could not initialize class sun.font.'
    class: module-missing
    title: The image has no fonts for Java
    meaning: Creating images, PDF files or spreadsheets needs font libraries, which small images leave out.
    fix: 'Install fontconfig and a font in the Dockerfile: fonts-dejavu-core on Debian, or ttf-dejavu on Alpine.'
    examples:
      match:
        - 'java.lang.RuntimeException: Fontconfig head is null, check your fonts or fonts configuration'

  - match: 'no {name} in java.library.path: {}'
    class: module-missing
    title: Java cannot find the native library {name}
    meaning: The library is not in any folder that the JVM searches.
    fix: Install its Linux build in the image, and add its folder to -Djava.library.path.
    examples:
      match:
        - 'java.lang.UnsatisfiedLinkError: no opencv_java in java.library.path: /usr/lib'

  - match: 'Unrecognized VM option ''{opt}'''
    class: setting-invalid
    title: This Java version does not know a JVM option
    meaning: Options such as MaxPermSize and UseConcMarkSweepGC were removed from newer versions.
    fix: Remove the option from the start command, JAVA_OPTS or JAVA_TOOL_OPTIONS.
    examples:
      match:
        - |
          Unrecognized VM option 'MaxPermSize=256m'
          Error: Could not create the Java Virtual Machine.

  - match:
      - 'Invalid maximum heap size'
      - 'Invalid initial heap size'
      - 'Initial heap size set to a larger value than the maximum heap size'
    class: setting-invalid
    title: The Java heap size is invalid
    meaning: The size has a wrong unit, several options were passed as one argument, or -Xms exceeds -Xmx.
    fix: >-
      Write whole numbers with m or g as separate arguments, such as -Xms512m -Xmx1g, and keep -Xms at or below -Xmx.
    examples:
      match:
        - |
          Invalid maximum heap size: -Xmx1GB
          Error: Could not create the Java Virtual Machine.

  - match: 'java.lang.OutOfMemoryError: Metaspace'
    class: out-of-memory
    title: Java has no room for more classes
    meaning: Class metadata has its own limit, so a larger heap does not help.
    fix: Increase -XX:MaxMetaspaceSize, and keep the container's memory limit above heap and metaspace together.
    examples:
      match:
        - 'java.lang.OutOfMemoryError: Metaspace'

  - match:
      - 'There is insufficient memory for the Java Runtime Environment to continue.'
      - 'Could not reserve enough space for'
    class: out-of-memory
    title: Java cannot get the memory that it asks for
    meaning: >-
      The system refused the memory, so a larger heap makes it worse. An old Docker Engine that blocks new threads
      causes the same message.
    fix: >-
      Lower -Xms and -Xmx, or give the container or Docker's virtual machine more memory. If the log also shows
      pthread_create with EPERM, upgrade Docker Engine.
    examples:
      match:
        - |
          Error occurred during initialization of VM
          Could not reserve enough space for 2097152KB object heap

  - match: 'because "anyController" is null'
    class: kernel-setting
    title: This Java version cannot read the host's cgroups
    meaning: Older JDK builds fail on the cgroup v2 layout of newer kernels.
    fix: Use an image with the latest patch release of the same Java or product version.
    examples:
      match:
        - 'java.lang.NullPointerException: Cannot invoke "jdk.internal.platform.CgroupInfo.getMountPoint()" because "anyController" is null'

  - match: 'cannot be resolved to absolute file path because it does not reside in the file system'
    class: file-missing
    title: A resource inside the jar is opened as a file
    meaning: In a packaged application, class path resources are not separate files.
    fix: Read the resource with getInputStream() and not with getFile().
    examples:
      match:
        - 'java.io.FileNotFoundException: class path resource [data.json] cannot be resolved to absolute file path because it does not reside in the file system'

  - match:
      - 'Unable to determine Dialect without JDBC metadata'
      - 'Access to DialectResolutionInfo cannot be null'
    class: connection-refused
    title: Hibernate cannot connect to the database
    meaning: Hibernate asks the database for its dialect, so this error usually follows a failed connection.
    fix: >-
      Check the JDBC URL (SPRING_DATASOURCE_URL in Spring), user and password. Use the database's service name as the
      host, and wait until it is healthy.
    examples:
      match:
        - 'org.hibernate.HibernateException: Unable to determine Dialect without JDBC metadata (please set ''jakarta.persistence.jdbc.url'')'

  - match: 'Failed to bind properties under ''{name}'' to {}'
    class: setting-invalid
    title: Spring cannot convert the property {name}
    meaning: Its value has the wrong type, or contains a placeholder whose variable is not set.
    fix: Correct {name} where the Origin line of the error points, or set the variable that it refers to.
    examples:
      match:
        - 'Failed to bind properties under ''server.port'' to java.lang.Integer:'

  - match: 'no main manifest attribute, in {file}'
    class: start-command-broken
    title: The jar has no main class
    meaning: It is a plain library jar. Gradle builds one with the suffix -plain beside the executable jar.
    fix: >-
      Build and copy the executable jar: use the repackage goal or bootJar for Spring Boot, or set Main-Class in the
      manifest.
    examples:
      match:
        - 'no main manifest attribute, in /app/app.jar'

  - match: 'NoClassDefFoundError: {name}'
    unless: ['Could not initialize class']
    class: module-missing
    title: A Java class is not on the class path
    meaning: The class was available when the code was compiled, but its library is not in the image.
    fix: >-
      Package the dependencies with the application, as a shaded jar or in a folder on -cp. Check that the library's
      scope is not provided or compileOnly.
    examples:
      match:
        - 'Exception in thread "main" java.lang.NoClassDefFoundError: org/slf4j/LoggerFactory'

  - match: "Could not resolve placeholder '{name}'"
    class: setting-missing
    title: Spring has no value for {name}
    object: '{name}'
    meaning: Neither the environment nor an active profile defines this property.
    fix: 'Set {name} in the service''s environment, or activate the profile that defines it with SPRING_PROFILES_ACTIVE.'
    source: spring-projects/spring-framework spring-core/src/main/java/org/springframework/util/PlaceholderParser.java @91eb42645e2
    examples:
      match:
        - 'java.lang.IllegalArgumentException: Could not resolve placeholder ''JWT_SECRET'' in value "${JWT_SECRET}"'

  - match: 'Invalid HTTP method: PATCH'
    class: program-bug
    title: Java's HttpURLConnection cannot send PATCH requests
    meaning: RestTemplate and Feign use this class by default.
    fix: 'Use another HTTP client: JdkClientHttpRequestFactory for RestTemplate, or feign-hc5 for Feign.'
    examples:
      match:
        - 'java.net.ProtocolException: Invalid HTTP method: PATCH'

  - match: 'NoResourceFoundException: No static resource'
    unless: ['favicon', 'robots.txt', 'No static resource .']
    class: file-missing
    title: No Spring controller handles the requested path
    meaning: Spring looks for a static file when no controller is mapped to a path.
    check: >-
      Compare the requested path with the controller's mapping, the context path and any prefix that a proxy adds. The
      controller must also be in a package below the application class.
    examples:
      match:
        - 'org.springframework.web.servlet.resource.NoResourceFoundException: No static resource api/orders.'
