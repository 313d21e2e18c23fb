package org.chancery.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GeneratedPageTest {

    @TempDir
    Path directory;

    @Test
    void stalePageFailsWithLineAndRemedyAndIsNotChanged() throws IOException {
        Path page = Files.writeString(directory.resolve("page.md"), "title\r\nold\r\n");

        assertThatThrownBy(() -> GeneratedPage.check(page, "title\nnew\n", false, "PagesTest"))
                .hasMessageContaining("line 2")
                .hasMessageEndingWith("./chancery test PagesTest -Dchancery.regenerate");
        assertThat(page).hasContent("title\nold\n");
    }

    @Test
    void missingPageFailsUntilRegenerated() {
        Path page = directory.resolve("docs/page.md");
        assertThatThrownBy(() -> GeneratedPage.check(page, "text\n", false, "PagesTest"))
                .hasMessageContaining("is missing");

        GeneratedPage.check(page, "text\n", true, "PagesTest");

        GeneratedPage.check(page, "text\n", false, "PagesTest");
    }
}
