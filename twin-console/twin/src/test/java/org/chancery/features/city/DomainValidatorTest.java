package org.chancery.features.city;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.model.SchemaValidator;
import org.chancery.features.city.twin.CityDomain;
import org.chancery.features.city.twin.CityDomains;
import org.chancery.processes.ShippedPacks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DomainValidatorTest {

    private static final String FILE = "flooding.domain";
    private static final ModelFiles PACK = ShippedPacks.files("street-flooding");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            flooding.domain | "Barrier": {            | "Signal": {             | domain.taken      | types.Signal
            flooding.domain | "barrier": {"setBy"     | "gate": {"setBy"        | domain.unknown    | types.Barrier.attributes.gate
            flooding.domain | "setBy": "fld"          | "setBy": "flr"          | domain.service    | types.Barrier.attributes.barrier.setBy
            flooding.domain | "setBy": "fld"          | "setBy": "ctt"          | domain.service    | types.Barrier.attributes.barrier.setBy
            flooding.domain | "layer": "facilities"   | "layer": "facility"     | domain.unknown    | types.Barrier.layer
            flooding.domain | "source": "device",     | ''                      | domain.source     | types.WaterGauge
            flooding.domain | "source": "device"      | "source": "ngsi-ld"     | schema.misplaced  | types.WaterGauge.attributes.waterDepth.quality
            flooding.domain | "staleAfterMinutes"     | "silentAfterMinutes"    | schema.misplaced  | types.FloodReports.silentAfterMinutes
            flooding.domain | "max": 2000             | "max": 0                | domain.order      | attributes.waterDepth.max
            flooding.domain | [4.9, 14.9, 30]         | [14.9, 4.9, 30]         | domain.limits     | layers.flooding.limits
            flooding.domain | [4.9, 14.9, 30]         | [1, 2, 3], "lowIsWorse": true | domain.limits | layers.flooding.limits
            flooding.domain | [4.9, 14.9, 30]         | [4.9, 30]               | domain.grades     | layers.flooding.grades
            flooding.domain | "street-flooded"        | "silent"                | domain.taken      | alerts.silent
            flooding.domain | ["waterDepth"]          | ["pm25"]                | domain.unknown    | alerts.street-flooded.attributes
            flooding.domain | "deepest", "flood       | "depth", "flood         | domain.unknown    | walls.flooding.figures
            fld-watch.dmn   | id="fld-watch"          | id="fld-rules"          | domain.table      | alerts.street-flooded
            fld-watch.dmn   | <text>15</text>         | <text>5</text>          | domain.table      | alerts.street-flooded
            fld-watch.dmn   | <text>15</text>         | <text>2</text>          | domain.raises-low | alerts.street-flooded
            flooding.domain | [4.9, 14.9, 30]         | [3, 2, 1], "lowIsWorse": true | domain.raises-high | alerts.street-flooded
            fld-watch.dmn   | <text>"WaterGauge"</    | <text>"Gauge"</         | domain.no-row     | alerts.street-flooded
            """)
    void mistakeIsReportedWithItsPlace(String file, String right, String wrong, String code, String path) {
        ModelFiles broken = PACK.with(Map.of(file, PACK.texts().get(file).replace(right, wrong)));

        assertThat(check(broken, Map.of()))
                .first()
                .returns(FILE, Finding::resource)
                .returns(code, Finding::code)
                .returns("domain." + path, Finding::element);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "{\"domain\": null}",
                "{\"domain\": {\"types\": {\"A\": null}}}",
                "{\"domain\": {\"types\": {\"A\": {}}}}",
                "{\"domain\": {\"layers\": 1}}"
            })
    void malformedFileIsAFindingAndNoException(String text) {
        assertThat(check(PACK.with(Map.of(FILE, text)), Map.of()))
                .map(Finding::code)
                .containsExactly("domain.unreadable");
    }

    @Test
    void alertOnLowValuesSuitsALayerOnWhichTheyAreWorseOrNeutral() {
        String table = PACK.texts().get("fld-watch.dmn").replace("<text>15</text>", "<text>2</text>");
        for (String limits : List.of("[3, 2, 1], \"lowIsWorse\": true", "[1, 2, 3], \"neutralColours\": true")) {
            String domain = PACK.texts().get(FILE).replace("[4.9, 14.9, 30]", limits);

            assertThat(check(PACK.with(Map.of(FILE, domain, "fld-watch.dmn", table)), Map.of()))
                    .isEmpty();
        }
    }

    @Test
    void tableMayWatchBothSidesOfAnAttribute() {
        String table = PACK.texts()
                .get("fld-watch.dmn")
                .replace("<text>15</text>", "<text>2</text>")
                .replace("<text>\"FloodReports\"</text>", "<text>\"WaterGauge\"</text>")
                .replace("<text>\"floodReports\"</text>", "<text>\"waterDepth\"</text>")
                .replaceFirst("<(\\w+:)?decisionTable [^>]*", "<$1decisionTable id='t' hitPolicy='RULE ORDER'");
        String domain = PACK.texts()
                .get(FILE)
                .replace("[\"FloodReports\"]", "[\"WaterGauge\"]")
                .replace("[\"floodReports\"]", "[\"waterDepth\"]");

        assertThat(check(PACK.with(Map.of(FILE, domain, "fld-watch.dmn", table)), Map.of()))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"en\": \"pH\"", "\"zh-CN\": \"pH\""})
    void textInOneLanguageServesBoth(String text) {
        String file = "{\"id\": \"a\", \"domain\": {\"attributes\": {\"ph\": {\"label\": {" + text + "}}}}}";

        assertThat(SchemaValidator.validate("domain", FILE, file)).isEmpty();
        assertThat(CityDomain.parse(file).orElseThrow().attributes().get("ph").label())
                .returns("pH", label -> label.in("en"))
                .returns("pH", label -> label.in("zh-CN"));
        assertThat(SchemaValidator.validate("domain", FILE, file.replace(text, "")))
                .map(Finding::code)
                .containsExactly("schema.too-few");
    }

    @Test
    void packMayReplaceItsOwnNamesButNotThoseOfAnother() {
        ModelFiles deployed = new ModelFiles(PACK.filterBySuffix(CityDomain.SUFFIX));

        assertThat(check(PACK, Map.of("fld", deployed))).isEmpty();
        assertThat(check(PACK, Map.of("other", deployed)))
                .isNotEmpty()
                .allMatch(finding -> finding.code().equals("domain.taken")
                        && finding.details().get("name").equals("other"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"base", "traffic", "air", "energy", "facilities", "parcels", "cases", "environment"})
    void builtInDomainFollowsTheSchemaOfAPack(String name) throws IOException {
        try (InputStream file = CityDomains.class.getResourceAsStream(name + CityDomain.SUFFIX)) {
            assertThat(SchemaValidator.validate(
                            "domain", name, new String(file.readAllBytes(), StandardCharsets.UTF_8)))
                    .isEmpty();
        }
    }

    private static List<Finding> check(ModelFiles pack, Map<String, ModelFiles> deployed) {
        return new DomainValidator(pack, deployed).check();
    }
}
