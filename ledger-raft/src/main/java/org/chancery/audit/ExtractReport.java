package org.chancery.audit;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.chancery.ledger.verify.StrictJson;

/**
 * Describes what an authentic extract proves.
 *
 * @param zone decides whether a version's first day has begun
 */
record ExtractReport(ExtractVerdict.Proven extract, VerifierMessages messages, ZoneId zone) {

    /** Returns single lines, so that a value cannot imitate the verifier's output. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        switch (extract) {
            case ExtractVerdict.RegisterEntry entry -> lines.addAll(describe(entry));
            case ExtractVerdict.Status status -> lines.add(describe(status));
            case ExtractVerdict.AccessLog log -> lines.addAll(describe(log));
        }
        ExtractVerdict.StateRoot root = extract.root();
        lines.add(messages.format(
                "extract.root", root.receipt().origin(), root.receipt().index(), root.size()));
        lines.add(messages.format("extract.witnesses", root.receipt().index()));
        return lines.stream().map(line -> line.replace('\n', ' ')).toList();
    }

    private List<String> describe(ExtractVerdict.AccessLog log) {
        List<String> lines = new ArrayList<>(List.of(messages.format(
                log.first() == 1 ? "extract.access" : "extract.access.partial",
                log.log(),
                log.first() - 1 + log.entries().size())));
        for (int i = 0; i < log.entries().size(); i++) {
            String entry = log.entries().get(i);
            lines.add(field(log.first() + i, entry.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", " ")));
        }
        return lines;
    }

    private String describe(ExtractVerdict.Status status) {
        String subject = StrictJson.quote(status.subject());
        return status.last()
                .map(last -> messages.format(
                        "extract.status",
                        subject,
                        messages.status(last.status()),
                        messages.formatTime(last.at()),
                        last.index()))
                .orElseGet(() -> messages.format("extract.status.none", subject));
    }

    /** Quotes the names, because any text that merely looks like a key can be proven absent. */
    private List<String> describe(ExtractVerdict.RegisterEntry entry) {
        String register = StrictJson.quote(entry.register());
        String key = StrictJson.quote(entry.key());
        if (entry.latest().isEmpty()) {
            return List.of(messages.format("extract.absent", register, key));
        }
        ExtractVerdict.Version version = entry.latest().get();
        List<String> lines = new ArrayList<>();
        lines.add(messages.format(
                version.closed() ? "extract.closed" : "extract.active",
                register,
                key,
                version.number(),
                version.validFrom()));
        if (version.validFrom().isAfter(LocalDate.ofInstant(entry.root().asOf(), zone))) {
            lines.add(messages.format("extract.not-begun"));
        }
        CommittedValueFormatter formatter = new CommittedValueFormatter(messages, zone, Map.of());
        version.values().forEach((name, value) -> lines.add(field(name, formatter.formatJson(name.toString(), value))));
        version.personal().forEach((name, hash) -> lines.add(field(name, messages.format("value.sealed", hash))));
        return lines;
    }

    private String field(Object name, String value) {
        return "  " + messages.format("list.member", name, value);
    }
}
