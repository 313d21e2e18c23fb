package org.chancery.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.ledger.verify.MerkleHasher;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.chancery.ledger.verify.StrictJson;
import org.junit.jupiter.api.Test;

/** Tests that the committed page was built from {@code src/main/page} and loads nothing else. */
class ProofPageTemplateTest {

    private static final Path MESSAGES = Path.of("src/main/page/words");
    /** Matches a quoted upper-case code on a line that reports a format error. */
    private static final Pattern ERROR_CODE = Pattern.compile("(?m)^.*(?:Malformed|expect|flaw:).*'([A-Z][A-Z0-9_]+)'");

    private final String page = ProofPageData.resource("page.html");
    private final String script = ProofPageData.resource("verify.js");

    @Test
    void pageHoldsTheScriptAndAllowsOnlyIt() throws IOException {
        String style = Files.readString(Path.of("src/main/page/page.css"));
        assertThat(page).contains("<script>" + script + "</script>").contains("<style>" + style + "</style>");
        Matcher policy = Pattern.compile("Content-Security-Policy\" content=\"([^\"]+)\"")
                .matcher(page);
        assertThat(policy.find()).isTrue();
        assertThat(policy.group(1))
                .isEqualTo("default-src 'none'; script-src '" + hash(script) + "'; style-src '" + hash(style)
                        + "'; base-uri 'none'; form-action 'none'");
    }

    @Test
    void itsHashIsKnownToEveryVerifier() {
        byte[] hash = MerkleHasher.sha256(page.getBytes(StandardCharsets.UTF_8));
        assertThat(ProofPageData.resource("pages.txt").lines())
                .contains(HexFormat.of().formatHex(hash));
    }

    @Test
    void pageLoadsNoExternalResources() {
        String outside = page.replace(script, "");
        assertThat(outside).doesNotContain("http:").doesNotContain("https:").doesNotContain(" src=");
        assertThat(outside).doesNotContain("<link").doesNotContain("url(");
        assertThat(script).doesNotContain("</script").doesNotContain("<!--").doesNotContain("eval(");
    }

    @Test
    void everyMessageExistsInBothLanguagesAndInTheScript() throws IOException {
        Map<String, Object> english = readMessages("en.json");
        Map<String, Object> chinese = readMessages("zh-CN.json");
        assertThat(chinese.keySet()).isEqualTo(english.keySet());
        english.forEach((key, text) -> {
            assertThat(parameters(chinese.get(key))).as(key).isEqualTo(parameters(text));
            assertThat(chinese.get(key)).as(key).isNotEqualTo(text);
        });
        assertThat(Stream.of(ReceiptVerdict.Part.values()).map(part -> "altered." + part))
                .allMatch(english::containsKey);
        assertThat(scriptErrorCodes()).hasSizeGreaterThan(10).allMatch(code -> english.containsKey("flaw." + code));
        assertThat(script).contains(english.get("altered.FIELD").toString());
        assertThat(script).contains(chinese.get("altered.FIELD").toString());
    }

    private static Set<String> scriptErrorCodes() throws IOException {
        Set<String> codes = new TreeSet<>();
        try (Stream<Path> files = Files.list(MESSAGES.resolveSibling("."))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".js")).toList()) {
                ERROR_CODE.matcher(Files.readString(file)).results().forEach(found -> codes.add(found.group(1)));
            }
        }
        return codes;
    }

    private static Map<String, Object> readMessages(String file) throws IOException {
        Optional<Map<String, Object>> messages = StrictJson.parseObject(Files.readString(MESSAGES.resolve(file)));
        return new TreeMap<>(messages.orElseThrow());
    }

    private static Set<String> parameters(Object text) {
        return Pattern.compile("\\{\\d}")
                .matcher(text.toString())
                .results()
                .map(found -> found.group())
                .collect(java.util.stream.Collectors.toSet());
    }

    private static String hash(String text) {
        byte[] hash = MerkleHasher.sha256(text.getBytes(StandardCharsets.UTF_8));
        return "sha256-" + Base64.getEncoder().encodeToString(hash);
    }
}
