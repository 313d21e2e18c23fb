package org.chancery.console.verify;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import java.nio.file.Files;
import java.nio.file.Path;
import org.chancery.audit.CaseProofPage;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The browser verifier accepts the files of the first release. Their first record also has an event without a case. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class GoldenProofPageIT {

    private static final Path GOLDEN = Path.of("../../distribution/src/test/golden/1.0.0");

    @ParameterizedTest
    @ValueSource(strings = {"case.html", "case.receipt"})
    void fileIsValidAndShowsItsCase(String file) throws Exception {
        try (VerifierBrowserFixture browser = new VerifierBrowserFixture();
                Page page = browser.newPage("en", "UTC")) {
            browser.serveScreen("/en", "en", "Asia/Shanghai");
            browser.serve("/console/verify-pages.txt", "text/plain", CaseProofPage.templateHashes());
            browser.serve("/api/", "text/plain", "");
            page.navigate(browser.baseUrl("secure.test") + "en");
            page.locator("details.key-box summary").click();
            page.locator("#log-key").fill(Files.readString(GOLDEN.resolve("log.policy")));
            page.locator("#receipt-file").setInputFiles(GOLDEN.resolve(file));

            assertThat(page.locator("[data-verdict=done]")).containsText("Valid as of");
            assertThat(page.locator("body")).containsText("aQ79Maj_Ai55wxStpBFKZA");
            assertThat(page.locator("body")).containsText("乌鲁木齐博远商贸有限公司");
        }
    }
}
