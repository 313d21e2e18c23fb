package org.chancery.features.city.twin.ngsi;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.chancery.demo.town.SyntheticCity;
import org.chancery.engine.api.Actor;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.RoadRouter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator edits corridors in the generated town, where Camphor Avenue is row 3. */
class CorridorHandlerTest {

    private NgsiBrokerFixture city;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        city = new NgsiBrokerFixture(directory);
        city.twin.describe(SyntheticCity.entities(1, 0).stream()
                .filter(entity -> entity.type().matches("Road|Signal|Sign|Detector|Corridor"))
                .toList());
    }

    @AfterEach
    void stop() throws Exception {
        city.close();
    }

    @Test
    void corridorLinksTheDevicesAlongItsRoutesUntilItIsDeleted() {
        List<CityEntity> before = List.copyOf(state().entities());

        addRoute("B1C1", "C1D1", "204");
        addRoute("A1B1", "C1D1", "204"); // moves the entry upstream
        addRoute("B1C1", "C1D1", "204");
        addRoute("D1C1", "C1B1", "204");

        String corridor = entity("Road:A1B1").links("corridor").getFirst();
        assertThat(state().entities())
                .filteredOn(it -> it.links("corridor").contains(corridor))
                .extracting(it -> it.id().substring("urn:ngsi-ld:".length())
                        + it.value("entry").map(_ -> "*").orElse(""))
                .containsExactly(("Detector:A1B1* Detector:B1C1 Detector:C1B1 Detector:C1D1 Detector:D1C1*"
                                + " Road:A1B1 Road:B1C1 Road:C1B1 Road:C1D1 Road:D1C1 Signal:B1 Signal:C1 Signal:D1")
                        .split(" "));
        city.operator.expect("DELETE /corridors/" + corridor, "204");
        assertThat(state().entities()).containsExactlyElementsOf(before);
    }

    @Test
    void invalidEditChangesNothing() {
        List<CityEntity> before = List.copyOf(state().entities());
        city.twin.append(
                NgsiBrokerFixture.reading(entity("Signal:D3").id(), "programme", 0, "peak", ReadingQuality.TRUSTED));

        addRoute("B1A1", "C1D1", "400"); // leaves the town
        addRoute("D1D2", "D3D4", "409"); // shares a signal with Camphor Avenue
        city.operator.expect("DELETE /corridors/" + SyntheticCity.CORRIDOR, "409");
        city.operator.expect("DELETE /corridors/urn:ngsi-ld:Signal:D1", "404");
        city.twin.append(
                NgsiBrokerFixture.reading(entity("Sign:A3B3").id(), "message", 0, "divert", ReadingQuality.TRUSTED));
        city.operator.expect("DELETE /entities/urn:ngsi-ld:Sign:A3B3/attrs/diversion", "409");
        city.operator.expect("PATCH /entities/" + SyntheticCity.CORRIDOR + " {weather:'hail'}", "400");
        city.operator.expect("POST /entities {id:'urn:ngsi-ld:Gateway:own',type:'Gateway'}", "403");
        city.operator
                .as(NgsiClientFixture.actor("lin", Actor.Role.AUDITOR))
                .expect("DELETE /corridors/" + SyntheticCity.CORRIDOR, "403");

        assertThat(state().entities()).containsExactlyElementsOf(before);
    }

    @Test
    void diversionRejoinsTheCorridorFurtherOn() {
        RoadRouter router = new RoadRouter(state());

        assertThat(router.findDiversion(entity("Sign:A3B3"), entity("Road:B2C2").id()))
                .extracting(road -> road.id().replaceAll(".*:", ""))
                .containsExactly("A3B3", "B3B2", "B2C2", "C2C3", "C3D3");
        assertThat(router.findDiversion(entity("Sign:A3B3"), entity("Road:C3D3").id()))
                .isEmpty();
    }

    @Test
    void noDiversionUsesARoadTwice() {
        RoadRouter router = new RoadRouter(state());

        assertThat(state().ofType("Road"))
                .map(via -> router.findDiversion(entity("Sign:A3B3"), via.id()))
                .allSatisfy(route -> assertThat(route).map(CityEntity::id).doesNotHaveDuplicates());
    }

    private void addRoute(String from, String to, String expected) {
        city.operator.expect(
                "POST /corridors {name:'South',from:'urn:ngsi-ld:Road:%s',to:'urn:ngsi-ld:Road:%s'}"
                        .formatted(from, to),
                expected);
    }

    private CityState state() {
        return city.twin.readModel().now();
    }

    private CityEntity entity(String typeAndName) {
        return state().entity("urn:ngsi-ld:" + typeAndName).orElseThrow();
    }
}
