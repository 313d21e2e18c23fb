package org.chancery.console.shell;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor.Role;
import org.junit.jupiter.api.Test;
import org.springframework.beans.BeanUtils;
import org.springframework.web.bind.annotation.GetMapping;

/** Covers the console and the installed features. */
class NavigationMenuTest {

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("org.chancery.console", "org.chancery.features");

    /** Created without their dependencies, which the menu does not need. */
    private static final List<ConsoleModule> MODULES = CLASSES.stream()
            .filter(type -> type.isAssignableTo(ConsoleModule.class) && !type.isInterface())
            .map(type -> BeanUtils.getResolvableConstructor(type.reflect()))
            .map(constructor -> (ConsoleModule)
                    BeanUtils.instantiateClass(constructor, new Object[constructor.getParameterCount()]))
            .toList();

    private static final List<NavigationItem> ITEMS = Stream.concat(
                    NavigationMenu.ITEMS.stream(),
                    MODULES.stream().flatMap(module -> module.navigationItems().stream()))
            .toList();

    @Test
    void everyItemLeadsToAViewThatAdmitsItsRoles() {
        Map<String, Class<?>> views = new HashMap<>();
        CLASSES.stream()
                .filter(type -> type.isAnnotatedWith(Route.class))
                .map(JavaClass::reflect)
                .forEach(view ->
                        views.put(view.getAnnotation(Route.class).value().replaceAll("/:\\w+\\?.*", ""), view));
        CLASSES.stream()
                .flatMap(type -> type.getMethods().stream())
                .filter(method -> method.isAnnotatedWith(GetMapping.class))
                .forEach(method -> Stream.of(
                                method.getAnnotationOfType(GetMapping.class).value())
                        .map(path -> path.substring(1))
                        .filter(path -> PortalPaths.ROOTS.contains(path.split("/")[0]))
                        .forEach(path -> views.put(path, method.getOwner().reflect())));

        for (NavigationItem item : ITEMS) {
            assertThat(views).containsKey(item.path());
            RolesAllowed admitted = views.get(item.path()).getAnnotation(RolesAllowed.class);
            if (admitted != null) {
                assertThat(item.roles().stream().map(Role::name))
                        .as(item.path())
                        .isSubsetOf(admitted.value());
            }
        }
    }

    @Test
    void everyItemHasAnIconThatIsDrawn() throws IOException {
        String icons = Files.readString(
                Path.of("../twin-console/app/src/main/resources/META-INF/resources/console/icons.css"));
        assertThat(ITEMS)
                .filteredOn(item -> !icons.contains("[data-icon='" + item.icon() + "']"))
                .isEmpty();
    }

    @Test
    void everyRoleBeginsOnAPageOfItsOwnNavigation() {
        for (Role role : Role.values()) {
            assertThat(paths(Set.of(role))).as(role.name()).contains(NavigationMenu.homePath(Set.of(role), MODULES));
            assertThat(NavigationMenu.itemsFor(Set.of(role), List.of()))
                    .as(role + " without features")
                    .extracting(NavigationItem::path)
                    .contains(NavigationMenu.homePath(Set.of(role), List.of()));
        }
    }

    @Test
    void pageIsListedOnceWhateverTheRoles() {
        assertThat(paths(Set.of(Role.values()))).doesNotHaveDuplicates();
        assertThat(paths(Set.of(Role.PROCESS_OPERATOR))).contains("cases").doesNotContain("inbox", "shards");
        assertThat(paths(Set.of(Role.ANALYST))).doesNotContain("cases");
    }

    @Test
    void citizenHasSixEntriesAndStartsAtTheFirst() {
        assertThat(NavigationMenu.citizenItems(MODULES))
                .extracting(NavigationItem::path)
                .hasSize(6)
                .startsWith(NavigationMenu.homePath(Set.of(Role.APPLICANT), MODULES));
    }

    private static List<String> paths(Set<Role> roles) {
        return NavigationMenu.itemsFor(roles, MODULES).stream()
                .map(NavigationItem::path)
                .toList();
    }
}
