package org.chancery.console.editor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class PropertiesDocumentTest {

    private static final String FILE = """
            title = A \\
                licence
            # Fields, in no order \\
            field.z=\\u4e2d

            field.a=A
            """;

    @Test
    void textsAreReadInTheOrderOfTheFile() {
        assertThat(new PropertiesDocument(FILE).texts())
                .containsExactly(Map.entry("title", "A licence"), Map.entry("field.z", "中"), Map.entry("field.a", "A"));
    }

    @Test
    void allThatIsNotChangedStaysAsItIsWritten() {
        assertThat(new PropertiesDocument(FILE).apply(Map.of())).isEqualTo(FILE);
        assertThat(new PropertiesDocument(FILE).apply(Map.of("field.a", "Other")))
                .isEqualTo(FILE.replace("=A", "=Other"));
        assertThat(new PropertiesDocument("a=1\r\nb=2").apply(Map.of("c", "3"))).isEqualTo("a=1\r\nb=2\r\nc=3\r\n");
    }

    @Test
    void newTextJoinsItsNeighbourAndAnEmptyOneGoes() {
        assertThat(new PropertiesDocument("b=1\n# d\nd=2\ne=3\n").apply(Map.of("a", "0", "c", "new", "e", "")))
                .isEqualTo("b=1\nc=new\n# d\nd=2\na=0\n");
    }

    @Test
    void whateverIsTypedIsReadBack() throws IOException {
        Map<String, String> typed = Map.of("#a b=c:", " two\nlines\\", "other", "\\u12 = 中\r");
        Properties read = new Properties();
        read.load(new StringReader(new PropertiesDocument("").apply(typed)));
        assertThat(read).isEqualTo(typed);
    }

    @Test
    void lineThatCannotBeReadIsShownToBeFixed() {
        assertThat(new PropertiesDocument("a=C:\\users\nb=2\n").texts()).isEqualTo(Map.of("a", "C:\\users", "b", "2"));
    }
}
