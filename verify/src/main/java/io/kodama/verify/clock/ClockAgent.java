package io.kodama.verify.clock;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.jar.JarFile;
import org.jspecify.annotations.Nullable;

/**
 * A Java agent that offsets every {@code java.time} clock by the number of milliseconds in a file:
 * {@code -javaagent:kodama-verify-clock.jar=FILE}. {@link System#nanoTime} is unaffected, as when a
 * machine's clock is set. {@link System#currentTimeMillis}, which the server does not use, is
 * unaffected too.
 */
public final class ClockAgent implements ClassFileTransformer {

  private static final long POLL_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long HOUR_MILLIS = TimeUnit.HOURS.toMillis(1);

  /** The class that creates every current instant. */
  private static final String CLOCK = "java/time/Clock";

  /** That class, and the clocks that return milliseconds without using it. */
  private static final Set<String> CLOCKS =
      Set.of(CLOCK, "java/time/Clock$SystemClock", "java/time/Clock$SystemInstantSource");

  private static final ClassDesc INSTANT = ClassDesc.of("java.time.Instant");
  private static final ClassDesc WALL_CLOCK = ClassDesc.of("io.kodama.verify.clock.WallClock");
  private static final String INSTANT_METHOD = "currentInstant";
  private static final String MILLIS_METHOD = "millis";

  private ClockAgent() {}

  /** Called by the JVM before the main method. */
  public static void premain(String file, Instrumentation jvm)
      throws IOException, URISyntaxException, ClassNotFoundException, UnmodifiableClassException {
    Path jar =
        Path.of(ClockAgent.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    jvm.appendToBootstrapClassLoaderSearch(new JarFile(jar.toFile()));
    jvm.addTransformer(new ClockAgent(), true);
    for (String clock : List.copyOf(CLOCKS)) {
      jvm.retransformClasses(Class.forName(clock.replace('/', '.')));
    }
    verifyOffsetWorks();
    Thread.ofPlatform().name("wall-clock").daemon().start(() -> pollOffsetFile(Path.of(file)));
  }

  /**
   * Checks that the offset takes effect, because the JVM ignores a failing transformer silently.
   */
  private static void verifyOffsetWorks() {
    WallClock.set(HOUR_MILLIS);
    long offset = InstantSource.system().millis() - System.currentTimeMillis();
    WallClock.set(0);
    if (offset < HOUR_MILLIS / 2) {
      throw new IllegalStateException("Failed to set the clocks of this JVM");
    }
  }

  private static void pollOffsetFile(Path file) {
    while (true) {
      try {
        WallClock.set(Long.parseLong(Files.readString(file).strip()));
      } catch (IOException | NumberFormatException e) {
        // The file does not exist yet, so use no offset.
        WallClock.set(0);
      }
      LockSupport.parkNanos(POLL_INTERVAL_NANOS);
    }
  }

  @Override
  public byte @Nullable [] transform(
      @Nullable ClassLoader loader,
      String name,
      @Nullable Class<?> known,
      @Nullable ProtectionDomain domain,
      byte[] bytes) {
    if (!CLOCKS.contains(name)) {
      return null;
    }
    ClassFile classFile = ClassFile.of();
    return classFile.transformClass(
        classFile.parse(bytes),
        ClassTransform.transformingMethodBodies(
            method ->
                method
                    .methodName()
                    .equalsString(name.equals(CLOCK) ? INSTANT_METHOD : MILLIS_METHOD),
            shifting()));
  }

  private static CodeTransform shifting() {
    return (code, element) -> {
      if (element instanceof ReturnInstruction instruction) {
        // Avoids a switch, because its synthetic class would not work across the two class loaders.
        ClassDesc type = instruction.typeKind() == TypeKind.LONG ? ConstantDescs.CD_long : INSTANT;
        code.invokestatic(WALL_CLOCK, "shifted", MethodTypeDesc.of(type, type));
      }
      code.with(element);
    };
  }
}
