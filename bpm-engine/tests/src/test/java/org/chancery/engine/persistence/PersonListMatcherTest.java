package org.chancery.engine.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.persistence.PersonalFieldRepository.Decrypted;
import org.chancery.engine.spi.form.FormSchema;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** Tests resubmitted person lists: a matched person keeps their key, and no key passes to another person. */
class PersonListMatcherTest {

    private static final String FORM = """
            {"id":"f","components":[{"type":"dynamiclist","path":"holders","properties":{"subject":"each"},"components":[
              {"type":"textfield","key":"name"},
              {"type":"textfield","key":"id","properties":{"check":"citizen-id"}},
              {"type":"textfield","key":"code","properties":{"check":"credit-code"}},
              {"type":"textfield","key":"phone"},
              {"type":"number","key":"share"}]}]}""";

    private static final String LI = "{\"name\":\"李\",\"id\":\"1\",\"share\":50}";
    private static final String WANG = "{\"name\":\"王\",\"id\":\"2\",\"share\":50}";
    private static final String CHEN = "{\"name\":\"陈\",\"id\":\"3\",\"share\":50}";

    private static SortedMap<Integer, String> match(SortedMap<Integer, Decrypted> stored, String... rows)
            throws Exception {
        ObjectMapper json = JsonMapper.builderWithJackson2Defaults().build();
        List<JsonNode> read = new ArrayList<>();
        for (String row : rows) {
            read.add(json.readTree(row));
        }
        return PersonListMatcher.assignSlots(FormSchema.parse(FORM).fields().getFirst(), read, stored);
    }

    /** Builds the stored entries by position; an empty string means removed and null means erased. */
    private static SortedMap<Integer, Decrypted> stored(String... entries) {
        SortedMap<Integer, Decrypted> stored = new TreeMap<>();
        Stream.of(entries)
                .map(entry -> new Decrypted(Optional.ofNullable(entry), entry == null, Collections.emptySortedMap()))
                .forEach(entry -> stored.put(stored.size(), entry));
        return stored;
    }

    @Test
    void newEntriesGetPositionsInOrder() throws Exception {
        assertThat(match(stored(), LI, WANG)).containsExactly(entry(0, LI), entry(1, WANG));
    }

    @Test
    void positionsSurviveReorderingAndRemoval() throws Exception {
        assertThat(match(stored(LI, WANG, CHEN), CHEN, LI)).containsExactly(entry(0, LI), entry(2, CHEN));
    }

    @Test
    void withTheSameNumberItIsTheSamePersonWhateverElseChanged() throws Exception {
        String renamed = "{\"name\":\"汪\",\"id\":\"2\",\"phone\":\"9\",\"share\":10}";
        assertThat(match(stored(LI, WANG), CHEN, renamed)).containsExactly(entry(1, renamed), entry(2, CHEN));
    }

    @Test
    void namesakeGetsAPlaceAndSoAKeyOfTheirOwn() throws Exception {
        String namesake = LI.replace("\"1\"", "\"9\"");
        assertThat(match(stored(LI, WANG), namesake, WANG)).containsExactly(entry(1, WANG), entry(2, namesake));
        assertThat(match(stored(LI), namesake, LI)).containsExactly(entry(0, LI), entry(1, namesake));
    }

    @Test
    void numberDecidesAgainstAnyNumberOfEqualTexts() throws Exception {
        String father = "{\"name\":\"李\",\"id\":\"1\",\"phone\":\"7\"}";
        String son = father.replace("\"1\"", "\"8\"");
        assertThat(match(stored(father), son)).containsExactly(entry(1, son));
    }

    @Test
    void organisationsAreDistinguishedByTheirCode() throws Exception {
        String firm = "{\"name\":\"天山\",\"code\":\"A\"}";
        String other = firm.replace("\"A\"", "\"B\"");
        String renamed = firm.replace("天山", "天池");
        assertThat(match(stored(firm), other, renamed)).containsExactly(entry(0, renamed), entry(1, other));
    }

    @Test
    void withoutANumberTextsDecideUnlessOneOfThemDiffers() throws Exception {
        String before = "{\"name\":\"李\",\"phone\":\"7\"}";
        String withNumber = "{\"name\":\"李\",\"id\":\"1\",\"phone\":\"7\"}";
        String moved = before.replace("7", "8");
        assertThat(match(stored(before), withNumber)).containsExactly(entry(0, withNumber));
        assertThat(match(stored(before), moved)).containsExactly(entry(1, moved));
        assertThat(match(stored("{\"share\":50}"), "{\"share\":50}")).containsOnlyKeys(1);
    }

    @Test
    void ambiguousEntryIsNotMatched() throws Exception {
        String name = "{\"name\":\"李\"}";
        String withPhone = "{\"name\":\"李\",\"phone\":\"7\"}";
        assertThat(match(stored(name, name), name)).containsExactly(entry(2, name));
        assertThat(match(stored(withPhone), name, name)).containsExactly(entry(1, name), entry(2, name));
        assertThat(match(stored(name, withPhone), withPhone, name))
                .as("where one is more alike there is no doubt")
                .containsExactly(entry(0, name), entry(1, withPhone));
    }

    @Test
    void duplicateEntryKeepsOnePosition() throws Exception {
        String renamed = LI.replace("李", "黎");
        assertThat(match(stored(LI), renamed, LI)).containsExactly(entry(0, LI), entry(1, renamed));
    }

    @Test
    void positionsOfRemovedOrErasedPersonsAreNotReused() throws Exception {
        assertThat(match(stored("", null, WANG), LI)).containsExactly(entry(3, LI));
    }
}
