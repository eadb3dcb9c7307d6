package io.kodama.architecture;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds code that creates a parser or buffers a body without the shared limits. */
final class ParserRule {

  /**
   * @param members matches a class name, a dot and the name of a method or constructor
   */
  private record Restriction(Pattern members, Set<String> allowedClasses) {
    Restriction(String members, String allowedClasses) {
      this(Pattern.compile(members), Set.of(allowedClasses.split(" ")));
    }
  }

  private static final List<Restriction> RESTRICTIONS =
      List.of(
          new Restriction(
              "(com.fasterxml|tools).jackson.*(Mapper|JsonFactory|CBORFactory|FactoryBuilder).(<init>|builder|shared)",
              // These set limits.
              "Json BoundedJsonFactory JsonRecords PasskeyParsers"
                  // These only write.
                  + " NotificationJson WebhookEvent JsonLinesWriter ServerFrames"
                  // These read only what the server wrote.
                  + " RedisProcessSampleRegistry StringRowsJson DraftJson AttachmentColumns"
                  + " ReactionsJson"),
          new Restriction("com.webauthn4j.*ObjectConverter.<init>", "PasskeyParsers"),
          // Their input has passed Json.isTooComplex.
          new Restriction(
              "(com.nimbusds|net.minidev).*JSON\\w+.parse\\w*",
              "OAuthClients ClientMetadataDocuments OpenIdDiscovery"),
          // Request bodies are buffered only under the BodyBudget, or that of long polling.
          new Restriction(
              "io.vertx.*(HttpServerRequest.(body|bodyHandler|handler|setExpectMultipart)|BodyHandler.create)",
              "BodyReader BodyStream EncodedResponse LongPollingEndpoint"),
          new Restriction("io.netty.*(QueryString|HttpPost\\w+)Decoder.<init>", "Forms"),
          new Restriction(
              "org.apache.commons.csv.CSV(Parser|Format).parse", "CsvTable UserMappingFile"),
          // HtmlText runs only in the worker process, and the others limit the nodes.
          new Restriction(
              "org.jsoup.parser.StreamParser.parse\\w*", "HtmlText PageTags BoundedHtml"),
          // These run only in the worker process. The server's class path lacks most of them.
          new Restriction(
              "(javax.xml.stream|org.xml.sax|org.apache.poi|org.apache.tika.parser.(mail|microsoft|odf))\\..*",
              "TikaText XhtmlText XlsText CellFormats OfficeArchive OfficeXmlFilter"),
          // These build trees of any size.
          new Restriction(
              "(org.jsoup(?!.parser.StreamParser).*\\.(parse(?!r)|clean|connect)|io.vertx.core.(json.|buffer.Buffer.toJson)|javax.xml.parsers.DocumentBuilder).*",
              ""));

  private ParserRule() {}

  static List<String> findViolations(JavaClasses classes) {
    return classes.stream()
        .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
        .filter(ParserRule::isForbidden)
        .map(JavaAccess::getDescription)
        .toList();
  }

  private static boolean isForbidden(JavaAccess<?> access) {
    if (access.getTargetOwner().getName().startsWith("java.")
        || access.getTargetOwner().getName().startsWith("io.kodama.")) {
      return false;
    }
    String member = access.getTargetOwner().getName() + "." + access.getName();
    // A nested class, also one that the compiler generates, has the rights of its enclosing class.
    List<String> names = List.of(access.getOriginOwner().getName().split("[.$]", -1));
    return RESTRICTIONS.stream()
        .anyMatch(
            restriction ->
                restriction.members().matcher(member).matches()
                    && names.stream().noneMatch(restriction.allowedClasses()::contains));
  }
}
