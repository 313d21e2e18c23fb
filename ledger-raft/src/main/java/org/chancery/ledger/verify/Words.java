package org.chancery.ledger.verify;

import java.io.IOException;
import java.io.StringReader;
import java.text.MessageFormat;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.ResourceBundle;
import org.chancery.ledger.FindingWords;
import org.chancery.ledger.Harmless;
import org.chancery.ledger.Measurement;

/** The verifier's messages, in Chinese or otherwise English. */
final class Words {

    private static final DateTimeFormatter MOMENT = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd HH:mm:ss.SSS 'UTC'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter OFFICE = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss zzzz");

    /** Witnesses sign the English messages. */
    static final FindingWords ENGLISH = new FindingWords(Locale.ENGLISH);

    private final ResourceBundle bundle;
    private final FindingWords findings;

    Words(Locale locale) {
        bundle = ResourceBundle.getBundle(
                Words.class.getPackageName() + ".words",
                locale,
                ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES));
        findings = new FindingWords(bundle.getLocale());
    }

    /** Returns the finding messages in the current language. */
    FindingWords findings() {
        return findings;
    }

    /** Returns an organisation's public name, or the code if it is unknown. */
    String organisation(String code) {
        String key = "org." + code;
        return bundle.containsKey(key) ? bundle.getString(key) : code;
    }

    /** Returns the name of an officer's role, or the code if it is unknown. */
    String role(String code) {
        String key = "role." + code;
        return bundle.containsKey(key) ? bundle.getString(key) : code;
    }

    /** Formats a message with sanitised values; numbers are not grouped. */
    String say(String key, Object... values) {
        Object[] plain = new Object[values.length];
        for (int i = 0; i < values.length; i++) {
            plain[i] = harmless(values[i].toString());
        }
        return new MessageFormat(bundle.getString(key), Locale.ROOT).format(plain);
    }

    private String status(String status) {
        String key = "status." + status;
        return bundle.containsKey(key) ? bundle.getString(key) : status;
    }

    /** Returns the reason for an erasure or a clock pause, or the code if it is unknown. */
    String ground(String code) {
        String key = "ground." + code;
        return bundle.containsKey(key) ? bundle.getString(key) : code;
    }

    String moment(Instant instant) {
        return MOMENT.format(instant);
    }

    /** Formats a time in the given zone, with the zone's name. */
    String moment(Instant instant, ZoneId zone) {
        return OFFICE.withLocale(language()).withZone(zone).format(instant);
    }

    private Locale language() {
        return bundle.getLocale().getLanguage().equals("zh") ? Locale.SIMPLIFIED_CHINESE : Locale.UK;
    }

    /** Reads field and choice titles in the current language from a case's files. */
    Map<String, String> titles(Map<String, String> files) {
        String end = language().equals(Locale.UK) ? "_en.properties" : "_zh_CN.properties";
        Map<String, String> titles = new HashMap<>();
        files.forEach((name, text) -> {
            if (name.endsWith(end)) {
                Properties properties = new Properties();
                try {
                    properties.load(new StringReader(text));
                } catch (IOException | IllegalArgumentException e) {
                    return; // fall back to the names in the records
                }
                properties.stringPropertyNames().forEach(key -> titles.put(key, properties.getProperty(key)));
            }
        });
        return titles;
    }

    /** The verdict in a line or two. */
    String verdict(Verdict verdict) {
        return switch (verdict) {
            case Verdict.Valid valid ->
                say("valid", moment(valid.asOf())) + "\n"
                        + say("valid.detail", valid.origin(), valid.index(), valid.size());
            case Verdict.ValidCase page ->
                say("valid", moment(page.asOf())) + "\n"
                        + say("valid.case", page.records().size(), page.origin(), page.subject()) + "\n"
                        + say("valid.address", page.address());
            case Verdict.Anchored side -> say("valid", moment(side.anchor().asOf())) + "\n" + anchored(side);
            case Verdict.Measured(Verdict.Anchored entry, Measurement reading) ->
                say("valid", moment(entry.anchor().asOf())) + "\n" + reading(reading) + "\n" + anchored(entry);
            case Verdict.Revoked revoked ->
                say("revoked", status(revoked.status()), moment(revoked.since())) + "\n"
                        + say("revoked.detail", moment(revoked.receipt().asOf()), revoked.by());
            case Verdict.Altered altered -> say("altered", say("altered." + altered.what(), altered.field()));
            case Verdict.UnknownSigner unknown -> say("unknown", unknown.name()) + "\n" + say("unknown.detail");
            case Verdict.NotWitnessed not -> say("unwitnessed", String.join(", ", not.missing()));
            case Verdict.KeyEnded ended ->
                ended.stolenSince().map(since -> say("stolen", moment(since))).orElseGet(() -> say("retired")) + "\n"
                        + say("ended.detail", ended.key());
            case Verdict.KeyNotOrdered not ->
                say("notordered", not.index()) + "\n" + say("notordered.detail", not.key(), orderers(not.why()));
            case Verdict.NotSigned not -> say("notsigned", String.join(", ", not.algorithms()));
            case Verdict.Malformed malformed -> say("malformed", malformed.line(), say("flaw." + malformed.why()));
        };
    }

    private String anchored(Verdict.Anchored side) {
        return say("valid.side", side.log(), side.index(), side.size()) + "\n"
                + say("valid.anchor", side.anchor().origin(), side.anchor().index());
    }

    /** Forces a single line, so that text from a device cannot imitate the verifier's output. */
    private String reading(Measurement it) {
        String key = "quality." + it.quality();
        String quality = bundle.containsKey(key) ? bundle.getString(key) : it.quality();
        return say("valid.reading", it.device(), it.attribute(), it.value(), moment(it.at()), it.sequence(), quality)
                .replace('\n', ' ');
    }

    /** Describes a key event and who authorised it. */
    List<String> keyAct(KeyAct act) {
        long entry = act.index();
        String said = switch (act.event()) {
            case KeyEvent.Added(VerifierKey key, VerifierKey after) -> say("keys.added", entry, key, after);
            case KeyEvent.Retired(VerifierKey key) -> say("keys.retired", entry, key);
            case KeyEvent.Compromised(VerifierKey key, Instant since) -> say("keys.stolen", entry, key, moment(since));
        };
        return List.of(said, "  " + orderers(act.authority()));
    }

    private String orderers(KeyAuthority authority) {
        String names = String.join(", ", authority.officers());
        return switch (authority) {
            case KeyAuthority.Ordered ordered -> say("keys.ordered", names);
            case KeyAuthority.Claimed claimed when claimed.officers().isEmpty() -> say("keys.nobody");
            case KeyAuthority.Claimed claimed -> say("keys.claimed", names);
            case KeyAuthority.NotOrdered not when not.officers().isEmpty() -> say("keys.unordered", not.needed());
            case KeyAuthority.NotOrdered not -> say("keys.toofew", not.needed(), names);
        };
    }

    /** See {@link Harmless}. */
    static String harmless(String text) {
        return Harmless.of(text);
    }
}
