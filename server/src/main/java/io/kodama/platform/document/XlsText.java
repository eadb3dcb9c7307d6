package io.kodama.platform.document;

import java.io.IOException;
import org.apache.poi.hssf.record.BoolErrRecord;
import org.apache.poi.hssf.record.BoundSheetRecord;
import org.apache.poi.hssf.record.CellValueRecordInterface;
import org.apache.poi.hssf.record.DateWindow1904Record;
import org.apache.poi.hssf.record.ExtendedFormatRecord;
import org.apache.poi.hssf.record.FormatRecord;
import org.apache.poi.hssf.record.FormulaRecord;
import org.apache.poi.hssf.record.HeaderFooterBase;
import org.apache.poi.hssf.record.LabelRecord;
import org.apache.poi.hssf.record.LabelSSTRecord;
import org.apache.poi.hssf.record.NumberRecord;
import org.apache.poi.hssf.record.RecordFactoryInputStream;
import org.apache.poi.hssf.record.SSTRecord;
import org.apache.poi.hssf.record.StringRecord;
import org.apache.poi.hssf.record.TextObjectRecord;
import org.apache.poi.hssf.record.chart.SeriesTextRecord;
import org.apache.poi.hssf.record.common.ExtRst;
import org.apache.poi.hssf.record.common.UnicodeString;
import org.apache.poi.poifs.filesystem.DirectoryNode;
import org.apache.poi.ss.formula.eval.ErrorEval;
import org.apache.poi.ss.usermodel.CellType;

/** Writes the records of an XLS workbook. Tika's parser cannot use {@link CellFormats}. */
final class XlsText {

  private XlsText() {}

  static void extract(DirectoryNode root, CellFormats formats, PassageWriter out)
      throws IOException {
    var records = new RecordFactoryInputStream(root.createDocumentInputStream("Workbook"), false);
    SSTRecord strings = new SSTRecord();
    int row = -1;
    for (var record = records.nextRecord(); record != null; record = records.nextRecord()) {
      if (record instanceof CellValueRecordInterface cell) {
        out.append(cell.getRow() == row ? "\t" : "\n");
        row = cell.getRow();
      }
      switch (record) {
        case DateWindow1904Record window -> formats.isDate1904 = window.getWindowing() == 1;
        case FormatRecord format -> formats.define(format.getIndexCode(), format.getFormatString());
        case ExtendedFormatRecord style -> formats.styles.add((int) style.getFormatIndex());
        case SSTRecord table -> strings = table;
        case LabelSSTRecord cell -> out.append(withFurigana(strings.getString(cell.getSSTIndex())));
        case BoolErrRecord cell ->
            out.append(
                cell.isError()
                    ? ErrorEval.getText(cell.getErrorValue())
                    : cell.getBooleanValue() ? "TRUE" : "FALSE");
        case LabelRecord cell -> out.append(cell.getValue());
        case NumberRecord cell ->
            out.append(formats.format("" + cell.getValue(), cell.getXFIndex()));
        case FormulaRecord cell when cell.getCachedResultTypeEnum() == CellType.NUMERIC ->
            out.append(formats.format("" + cell.getValue(), cell.getXFIndex()));
        case FormulaRecord cell when cell.getCachedResultTypeEnum() == CellType.ERROR ->
            out.append(ErrorEval.getText(cell.getCachedErrorValue()));
        case StringRecord result -> out.append(result.getString());
        case BoundSheetRecord sheet -> out.appendLine(sheet.getSheetname());
        case TextObjectRecord box -> out.appendLine(box.getStr().getString());
        case SeriesTextRecord label -> out.appendLine(label.getText());
        case HeaderFooterBase line -> out.appendLine(CellFormats.formatHeader(line.getText()));
        default -> {}
      }
    }
  }

  private static String withFurigana(UnicodeString text) {
    ExtRst reading = text.getExtendedRst();
    return text.getString()
        + (reading == null ? "" : PassageWriter.annotation(reading.getPhoneticText()));
  }
}
