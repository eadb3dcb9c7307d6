package io.kodama.platform.document;

import static io.kodama.platform.document.TestOfficeFiles.xlsx;
import static io.kodama.platform.document.TestOfficeFiles.xml;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Base64;
import org.apache.poi.hssf.usermodel.HSSFCell;
import org.apache.poi.hssf.usermodel.HSSFCellStyle;
import org.apache.poi.hssf.usermodel.HSSFRow;
import org.apache.poi.hssf.usermodel.HSSFSheet;
import org.apache.poi.hssf.usermodel.HSSFWorkbook;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;
import org.apache.poi.ss.usermodel.FormulaError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads XLSX and XLS workbooks. */
class CellFormatsTest {

  private static final String WORKBOOK = "xl/workbook.xml";

  @TempDir private Path folder;

  private String text(byte[] file) throws IOException {
    return TestDocuments.text(folder, DocumentFormat.OFFICE, file);
  }

  private String text(HSSFWorkbook workbook) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    workbook.write(bytes);
    return text(bytes.toByteArray());
  }

  private static String toStrict(String xml) {
    return xml.replaceAll(
        "schemas.openxmlformats.org/(officeDocument|\\w+ml)/2006/", "purl.oclc.org/ooxml/$1/");
  }

  /** The format is a code, or the number of a built-in format. */
  private static TestOfficeFiles withCell(String properties, String format, String cell) {
    String id = format.matches("[1-9]\\d") ? format : "164";
    String styles =
        """
        <numFmts><numFmt numFmtId='164' formatCode='%s'/></numFmts>
        <cellStyleXfs><xf numFmtId='9'/></cellStyleXfs><cellXfs><xf numFmtId='0'/><xf numFmtId='%s'/></cellXfs>
        <dxfs><dxf><numFmt numFmtId='164' formatCode='0.000'/></dxf></dxfs>
        """
            .formatted(format, id);
    return xlsx(properties, "<sheetData><row>" + cell + "</row></sheetData>")
        .add(
            WORKBOOK, "styles", "xl/styles.xml", "spreadsheetml.styles", xml("styleSheet", styles));
  }

  private static TestOfficeFiles withStrings(String sheet, String strings) {
    return xlsx("", sheet)
        .add(
            WORKBOOK,
            "sharedStrings",
            "xl/s.xml",
            "spreadsheetml.sharedStrings",
            xml("sst", strings));
  }

  static TestOfficeFiles budget() {
    String sheet =
        """
        <sheetData><row><c r='A1' t='s'><v>1</v></c><c r='B1' t='s'><v>0</v></c></row>
        <row><c r='A2'><f>SUM(A1)</f><v>4200</v></c><c r='B2'><v>1.1000000000000001</v></c></row>
        <row><c r='A3' t='inlineStr'><is><t>in_x000D_line</t></is></c></row></sheetData>
        <headerFooter><oddHeader>&amp;C&amp;"Arial,Bold"&amp;12Draft</oddHeader></headerFooter>
        """;
    String strings =
        "<si><t>経費</t><rPh><t>ケイヒ</t></rPh></si><si><r><t>To</t></r><r><t>tal</t></r></si>";
    String comments =
        "<authors><author>Ann</author></authors><commentList><comment ref='A3'"
            + " authorId='0'><text><t>check</t></text></comment></commentList>";
    String shape = "<a:txBody><a:p><a:t>shape</a:t></a:p></a:txBody>";
    return withStrings(sheet, strings)
        .add(
            "xl/1.xml", "comments", "xl/c.xml", "spreadsheetml.comments", xml("comments", comments))
        .add("xl/1.xml", "drawing", "xl/d.xml", "drawing", xml("a:wsDr", shape));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          yyyy-mm-dd                    | 46129             | 2026-04-17
          yyyy"年"m"月"d"日"            | 46203             | 2026年6月30日
          [$-411]ggge"年"m"月"d"日";@   | 46203             | 令和8年6月30日
          m/d\\(aaa\\)                  | 46203             | 6/30(火)
          [$-409]d\\-mmm\\-yy;@         | 46203             | 30-Jun-26
          [$-407]d\\.\\ mmmm\\ yyyy     | 46203             | 30. Juni 2026
          31                            | 46203             | 2026年6月30日
          57                            | 46203             | R8.6.30
          14                            | 46129             | 4/17/2026/2026/4/17 17/04/2026 2026-04-17 2026年4月17日
          hh:mm                         | 0.614583333333333 | 14:45
          h"時"mm"分"                   | 0.614583333333333 | 14時45分
          h:mm:ss AM/PM                 | 0.614583333333333 | 2:45:00 PM
          [h]:mm                        | 1.5               | 36:00
          0.0%                          | 0.375             | 37.5%
          '#,##0'                       | 1234567           | 1,234,567
          '#,##0"円"'                   | 1234567           | 1,234,567円
          "INV-"000000                  | 4711              | INV-004711
          "No."0                        | 7                 | No.7
          '#,##0,"千円"'                | 1234567           | 1,235千円
          General"kg"                   | 12.5              | 12.5kg
          General                       | 4901234567894     | 4901234567894
          """)
  void shouldWriteANumberAsDisplayed(String format, String value, String displayed)
      throws IOException {
    TestOfficeFiles file = withCell("", format, "<c s='1'><v>" + value + "</v></c>");
    try (HSSFWorkbook xls = new HSSFWorkbook()) {
      HSSFCellStyle style = xls.createCellStyle();
      style.setDataFormat(
          format.matches("[1-9]\\d")
              ? Short.parseShort(format)
              : xls.createDataFormat().getFormat(format));
      HSSFCell cell = xls.createSheet("Budget").createRow(0).createCell(0);
      cell.setCellStyle(style);
      cell.setCellValue(Double.parseDouble(value));

      assertThat(text(file.build())).isEqualTo("Budget/" + displayed);
      assertThat(text(xls)).isEqualTo("Budget/" + displayed);
    }
  }

  @Test
  void shouldReadOtherEncodingsOfDates() throws IOException {
    String mac = "<workbookPr date1904='1'/>";
    String iso = "<c s='1' t='d'><v>2026-04-17</v></c>";

    assertThat(text(withCell(mac, "d.m.yyyy", "<c s='1'><v>44667</v></c>").build()))
        .isEqualTo("Budget/17.4.2026");
    assertThat(text(withCell("", "d.m.yyyy", iso).build(CellFormatsTest::toStrict)))
        .isEqualTo("Budget/17.4.2026");
  }

  @Test
  void shouldNotTakeTheFormatOfAChartForThatOfCells() throws IOException {
    String axis = xml("c:chart", "<c:numFmt formatCode='yyyy'/>");
    TestOfficeFiles file =
        xlsx(
                "<sheets><sheet name='Plot' sheetId='2' r:id='2.xml'/></sheets>",
                "<row><c><v>7</v></c></row>")
            .add(WORKBOOK, "worksheet", "xl/2.xml", "spreadsheetml.worksheet", xml("worksheet", ""))
            .add("xl/2.xml", "drawing", "xl/d.xml", "drawing", axis);

    assertThat(text(file.build())).isEqualTo("Plot/Budget/7");
  }

  @Test
  void shouldReadTransitionalAndStrictWorkbooks() throws IOException {
    String expected = "Budget/Total 経費/4200 1.1/in line/Ann: check/Draft/shape/ケイヒ";

    assertThat(text(budget().build())).isEqualTo(expected);
    assertThat(text(budget().build(CellFormatsTest::toStrict))).isEqualTo(expected);
  }

  @Test
  void shouldReadTheTextFormulasAndHeadersOfXls() throws IOException {
    try (HSSFWorkbook xls = new HSSFWorkbook()) {
      HSSFSheet sheet = xls.createSheet("Budget");
      sheet.createRow(0).createCell(0).setCellValue("経費");
      sheet.getRow(0).createCell(1).setCellFormula("6*7");
      sheet.createRow(1).createCell(0).setCellFormula("\"To\"&\"tal\"");
      sheet.getHeader().setCenter("Draft");
      xls.getCreationHelper().createFormulaEvaluator().evaluateAll();

      assertThat(text(xls)).isEqualTo("Budget/Draft/経費 42/Total");
    }
  }

  @Test
  void shouldReadTheBooleansAndErrorsOfXls() throws IOException {
    try (HSSFWorkbook xls = new HSSFWorkbook()) {
      HSSFRow row = xls.createSheet("Budget").createRow(0);
      row.createCell(0).setCellValue(true);
      row.createCell(1).setCellErrorValue(FormulaError.NA);
      row.createCell(2).setCellFormula("1/0");
      xls.getCreationHelper().createFormulaEvaluator().evaluateAll();

      assertThat(text(xls)).isEqualTo("Budget/TRUE #N/A #DIV/0!");
    }
  }

  /** POI cannot write furigana, so this builds the records SST and LABELSST. */
  @Test
  void shouldReadTheFuriganaOfXls() throws IOException {
    ByteBuffer records = ByteBuffer.allocate(65).order(ByteOrder.LITTLE_ENDIAN);
    records.putShort((short) 0xFC).putShort((short) 39).putInt(1).putInt(1);
    records.putShort((short) 2).put((byte) 0x05).putInt(20).put("山田".getBytes(UTF_16LE));
    records.putShort((short) 1).putShort((short) 16).putInt(0).putShort((short) 0);
    records.putShort((short) 3).putShort((short) 3).put("ヤマダ".getBytes(UTF_16LE));
    records.putShort((short) 0xFD).putShort((short) 10).put(new byte[10]).putInt(0x0A);
    ByteArrayOutputStream xls = new ByteArrayOutputStream();
    try (POIFSFileSystem files = new POIFSFileSystem()) {
      files.createDocument(new ByteArrayInputStream(records.array()), "Workbook");
      files.writeFilesystem(xls);
    }

    assertThat(text(xls.toByteArray())).isEqualTo("山田/ヤマダ");
  }

  @Test
  void shouldCountWhiteSpaceTowardTheLimit() throws IOException {
    String cells =
        "<row><c t='s'><v>0</v></c></row>".repeat(100_000) + "<row><c><v>7</v></c></row>";
    String spaces = "<si><t>" + " ".repeat(1_000_000) + "</t></si>";

    byte[] workbook = withStrings(cells, spaces).build();
    String attachment =
        "--b\nContent-Type: application/zip\nContent-Transfer-Encoding: base64\n\n%s\n"
            .formatted(Base64.getMimeEncoder().encodeToString(workbook));
    String email = "Content-Type: multipart/mixed; boundary=b\n\n" + attachment.repeat(3);

    assertThat(text(workbook)).isEqualTo("Budget");
    assertThat(TestDocuments.text(folder, DocumentFormat.EMAIL, email.getBytes(US_ASCII)))
        .isEqualTo("Budget");
  }
}
