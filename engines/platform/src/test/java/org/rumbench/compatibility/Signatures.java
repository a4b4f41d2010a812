package org.rumbench.compatibility;

import static java.util.stream.Collectors.joining;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What outside code can rely on in one type, a line each: its kind, supertypes, and public and protected members.
///
/// Lines omit `public`, and the packages `java.lang`, `java.util`, `org.rumbench` and that of the type itself.
/// Reflection instead of japicmp or Revapi, because those need the jars of the earlier release.
final class Signatures {
  private static final String EXTENSIBLE = "(extensible)";
  private static final String ABSTRACT = " abstract";
  private static final Set<String> OBJECT_METHODS = Set.of("equals", "hashCode", "toString");

  private Signatures() {}

  /// The changes of a type that break code written against its stored lines; empty if there are only additions.
  static List<String> breaks(Collection<String> stored, Class<?> type) {
    Set<String> current = of(type, supertype -> false);
    List<String> breaks = new ArrayList<>();
    for (String line : stored) {
      if (current.stream().noneMatch(now -> satisfies(now, line))) {
        breaks.add("removed or changed: " + line);
      }
    }
    if (stored.contains(EXTENSIBLE)) {
      current.stream().filter(line -> line.endsWith(ABSTRACT) && !stored.contains(line))
          .forEach(line -> breaks.add("needs a default implementation: " + line));
    }
    return breaks;
  }

  /// A member may stop being abstract, final or protected.
  private static boolean satisfies(String current, String stored) {
    return Stream.of(stored, stored.replace(" protected", ""))
        .anyMatch(line -> line.equals(current) || line.equals(current + ABSTRACT) || line.equals(current + " final"));
  }

  /// The lines of a type. What it inherits from a supertype that `isListed` is left out, except abstract methods.
  static SortedSet<String> of(Class<?> type, Predicate<Class<?>> isListed) {
    SortedSet<String> lines = new TreeSet<>();
    if (!isVisible(type.getModifiers())) {
      return lines;
    }
    boolean isExtensible = !Modifier.isFinal(type.getModifiers()) && !type.isSealed() && (type.isInterface()
        || Stream.of(type.getDeclaredConstructors()).anyMatch(each -> isVisible(each.getModifiers())));
    lines.add("(" + kind(type) + variables(type.getTypeParameters()) + ")");
    if (isExtensible) {
      lines.add(EXTENSIBLE);
    }
    addSupertypes(type, isListed, lines);
    for (Member member : members(type)) {
      Class<?> owner = member.getDeclaringClass();
      boolean isOwn = owner == type || (owner.getName().startsWith("org.rumbench.") && !isListed.test(owner));
      if ((isOwn || Modifier.isAbstract(member.getModifiers())) && isApi(member)) {
        lines.add(line(member, isExtensible));
      }
    }
    Pattern implied = Pattern.compile(
        "(java\\.lang|java\\.util|" + Pattern.quote(type.getPackageName()) + ")\\.(?=[A-Z])|org\\.rumbench\\.");
    return new TreeSet<>(lines.stream().map(line -> implied.matcher(line).replaceAll("")).toList());
  }

  static boolean isVisible(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }

  private static String kind(Class<?> type) {
    if (type.isInterface()) {
      return "interface";
    }
    if (type.isEnum()) {
      return "enum";
    }
    if (type.isRecord()) {
      return "record";
    }
    return Modifier.isAbstract(type.getModifiers()) ? "abstract class" : "class";
  }

  private static void addSupertypes(Class<?> type, Predicate<Class<?>> isListed, Set<String> lines) {
    Stream.<Class<?>>concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
        .filter(parent -> parent != Object.class && parent != Record.class && parent != Enum.class)
        .forEach(parent -> {
          if (isVisible(parent.getModifiers())) {
            lines.add("(is " + parent.getName() + ")");
          }
          if (!isListed.test(parent)) {
            addSupertypes(parent, isListed, lines);
          }
        });
  }

  private static List<Member> members(Class<?> type) {
    List<Member> members = new ArrayList<>(List.of(type.getDeclaredConstructors()));
    members.addAll(List.of(type.getFields()));
    members.addAll(List.of(type.getMethods()));
    // Protected members, and public methods of a package-private superclass, which show above only as bridges.
    for (Class<?> each = type; each != null; each = each.getSuperclass()) {
      members.addAll(List.of(each.getDeclaredFields()));
      for (Method method : each.getDeclaredMethods()) {
        if (members.stream().noneMatch(known -> known instanceof Method other && overrides(other, method))) {
          members.add(method);
        }
      }
    }
    return members;
  }

  private static boolean overrides(Method method, Method inherited) {
    return (!method.isBridge() || Modifier.isAbstract(inherited.getModifiers()))
        && method.getName().equals(inherited.getName())
        && List.of(method.getParameterTypes()).equals(List.of(inherited.getParameterTypes()));
  }

  /// Leaves out what every object or enum has, and the test methods of a contract, which only JUnit calls.
  private static boolean isApi(Member member) {
    if (member instanceof Method method) {
      String name = method.getName();
      if ((OBJECT_METHODS.contains(name) && !Modifier.isStatic(method.getModifiers()))
          || (method.getDeclaringClass().isEnum() && (name.equals("values") || name.equals("valueOf")))
          || Stream.of(method.getAnnotations()).anyMatch(a -> a.annotationType().getName().startsWith("org.junit."))) {
        return false;
      }
    }
    return isVisible(member.getModifiers()) && !member.isSynthetic();
  }

  private static String line(Member member, boolean isExtensible) {
    int modifiers = member.getModifiers();
    String flags = (Modifier.isStatic(modifiers) ? " static" : "") + (Modifier.isProtected(modifiers) ? " protected" : "");
    String finality = Modifier.isFinal(modifiers) ? " final" : "";
    if (member instanceof Field field) {
      return field.getName() + (field.isEnumConstant() ? "" : ": " + field.getGenericType().getTypeName() + flags + finality);
    }
    Executable executable = (Executable) member;
    String parameters = names(executable.getGenericParameterTypes());
    String call = variables(executable.getTypeParameters())
        + "(" + (executable.isVarArgs() ? parameters.replaceFirst("\\[]$", "...") : parameters) + ")";
    String thrown = names(executable.getGenericExceptionTypes());
    return (member instanceof Method m ? m.getName() + call + ": " + m.getGenericReturnType().getTypeName() : "new" + call)
        + (thrown.isEmpty() ? "" : " throws " + thrown) + flags
        + (isExtensible ? finality + (Modifier.isAbstract(modifiers) ? ABSTRACT : "") : "");
  }

  private static String variables(TypeVariable<?>[] variables) {
    return variables.length == 0 ? "" : Stream.of(variables)
        .map(variable -> variable.getName() + " extends " + names(variable.getBounds())).collect(joining(", ", "<", ">"));
  }

  private static String names(Type[] types) {
    return Stream.of(types).map(Type::getTypeName).collect(joining(", "));
  }
}
