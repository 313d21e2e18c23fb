package org.chancery.cli;

import java.io.PrintStream;
import java.text.MessageFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.function.ToIntFunction;
import org.chancery.OfflineShard;
import org.chancery.engine.api.integrity.AuditReport;
import org.chancery.engine.api.integrity.ConformanceReport;

/** Prints the output of the audit command in Chinese or, for any other locale, in English. */
final class AuditReportPrinter {

    /** Maximum number of characters printed per value; a model can have tens of thousands. */
    private static final int MAX_VALUE_LENGTH = 160;

    /** Number of characters printed before the first difference between two values. */
    private static final int CONTEXT_LENGTH = 40;

    private final ResourceBundle texts;
    private final PrintStream out;

    AuditReportPrinter(Locale locale, PrintStream out) {
        this.out = out;
        this.texts = ResourceBundle.getBundle(
                "org.chancery.cli.audit",
                locale,
                ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES));
    }

    /** Formats a message. Numbers are not localised. */
    String message(String key, Object... values) {
        Object[] plain = new Object[values.length];
        for (int i = 0; i < values.length; i++) {
            plain[i] = escapeControls(values[i].toString());
        }
        return new MessageFormat(texts.getString(key), Locale.ROOT).format(plain);
    }

    void printLine(String key, Object... values) {
        out.println(message(key, values));
    }

    /** Runs the action on each shard and returns the exit codes. Prints shard names if there are several. */
    List<Integer> forEachShard(List<OfflineShard> shards, ToIntFunction<OfflineShard> action) {
        List<Integer> exitCodes = new ArrayList<>();
        for (OfflineShard shard : shards) {
            if (shards.size() > 1) {
                printLine("shard", shard.name());
            }
            exitCodes.add(action.applyAsInt(shard));
        }
        return exitCodes;
    }

    /** @param entries size of the ledger */
    void printReport(AuditReport report, long entries) {
        printLine("compared", entries, report.tables(), report.rows(), report.erasedFields());
        if (report.behind() > 0) {
            printLine("behind", report.behind());
        }
        if (report.isConsistent()) {
            printLine(report.behind() > 0 ? "behind.agrees" : "agrees");
            return;
        }
        printLine("differs", report.differences().size());
        report.differences().forEach(this::printDifference);
    }

    void printConformance(ConformanceReport report) {
        printLine("judged", report.entries(), report.cases(), report.ended(), report.conformant());
        printLine("judged.rate", report.rate() / 10 + "." + report.rate() % 10);
        printLine("judged.withheld", report.withheld());
        for (ConformanceReport.Kind kind : ConformanceReport.Kind.values()) {
            printLine("judged." + kind.name(), report.count(kind));
            report.findings().stream()
                    .filter(remark -> remark.kind() == kind)
                    .forEach(remark -> printLine("judged.remark", remark.caseName(), remark.leaf(), remark.message()));
        }
    }

    void printDifference(AuditReport.Difference cell) {
        int from = Math.max(0, firstDifference(cell.ledgerValue(), cell.liveValue()) - CONTEXT_LENGTH);
        printLine("difference", cell.table(), cell.key(), cell.column());
        printLine("difference.ledger", excerpt(cell.ledgerValue(), from));
        printLine("difference.live", excerpt(cell.liveValue(), from));
    }

    private static int firstDifference(String one, String other) {
        int at = 0;
        while (at < one.length() && at < other.length() && one.charAt(at) == other.charAt(at)) {
            at++;
        }
        return at;
    }

    private String excerpt(String value, int from) {
        if (value.length() <= MAX_VALUE_LENGTH) {
            return value;
        }
        int begin = Math.min(from, value.length() - MAX_VALUE_LENGTH);
        int end = begin + MAX_VALUE_LENGTH;
        return message(
                "excerpt",
                (begin > 0 ? "…" : "") + value.substring(begin, end) + (end < value.length() ? "…" : ""),
                value.length());
    }

    /** Escapes control and formatting characters, which could move the cursor or change the text direction. */
    private static String escapeControls(String text) {
        StringBuilder escaped = new StringBuilder();
        text.codePoints().forEach(c -> {
            int type = Character.getType(c);
            if (type == Character.CONTROL || type == Character.FORMAT) {
                escaped.append(String.format("\\u%04x", c));
            } else {
                escaped.appendCodePoint(c);
            }
        });
        return escaped.toString();
    }
}
