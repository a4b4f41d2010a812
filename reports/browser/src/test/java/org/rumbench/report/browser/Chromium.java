package org.rumbench.report.browser;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/// A headless browser that opens pages from files. One owner.
final class Chromium implements AutoCloseable {
  /// The functions with which tests examine a page.
  static final String SCRIPT = read("page.js");

  private final ChromeDriver driver;

  /// Starts the browser that is on the PATH.
  Chromium(Path profile) {
    ChromeOptions options = new ChromeOptions();
    options.setBinary(onPath("chromium"));
    options.addArguments("--headless=new", "--disable-gpu", "--disable-quic", "--no-first-run",
        "--disable-background-networking", "--disable-component-update", "--disable-sync", "--user-data-dir=" + profile);
    if (System.getProperty("user.name").equals("root")) {
      options.addArguments("--no-sandbox"); // Without it the browser does not start for root.
    }
    LoggingPreferences logs = new LoggingPreferences();
    logs.enable(LogType.BROWSER, java.util.logging.Level.ALL);
    logs.enable(LogType.PERFORMANCE, java.util.logging.Level.ALL);
    options.setCapability("goog:loggingPrefs", logs);
    driver = new ChromeDriver(
        new ChromeDriverService.Builder().usingDriverExecutable(onPath("chromedriver")).usingAnyFreePort().build(), options);
  }

  private static String read(String name) {
    try (InputStream in = Chromium.class.getResourceAsStream("/" + name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static File onPath(String program) {
    return Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
        .map(directory -> Path.of(directory, program)).filter(Files::isExecutable).findFirst()
        .orElseThrow(() -> new IllegalStateException(program + " is not on the PATH; install it, or leave the profile out"))
        .toFile();
  }

  /// Opens a page in a window of that size.
  void open(Path page, int width, int height) {
    Object ignored = driver.executeCdpCommand("Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    driver.manage().window().setSize(new Dimension(width, height));
    // A page that is opened again could still be the one from before, or half of the new one.
    driver.get("about:blank");
    driver.get(page.toUri().toString());
    Object _ = askLater("const done = arguments[arguments.length - 1];"
        + "if (document.readyState === 'complete') done(true); else addEventListener('load', () => done(true));");
  }

  /// Shows pages as on paper or screen, with a light or a dark scheme.
  void show(String medium, String scheme) {
    Object ignored = driver.executeCdpCommand("Emulation.setEmulatedMedia", Map.of("media", medium, "features",
        List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
  }

  /// Runs the body of a function in the page and returns its value.
  Object ask(String script, Object... arguments) {
    return Objects.requireNonNull(driver.executeScript(script, arguments), "the script returned nothing");
  }

  /// The same for a function that ends by calling its last argument with the value.
  Object askLater(String script, Object... arguments) {
    return Objects.requireNonNull(driver.executeAsyncScript(script, arguments), "the script returned nothing");
  }

  /// Clicks the element that a script returns, with the mouse.
  void click(String script) {
    ((WebElement) ask(script)).click();
  }

  /// Taps a place of the window with a finger.
  void tap(double x, double y) {
    Object _ = driver.executeCdpCommand(
        "Input.dispatchTouchEvent", Map.of("type", "touchStart", "touchPoints", List.of(Map.of("x", x, "y", y))));
    Object _ = driver.executeCdpCommand(
        "Input.dispatchTouchEvent", Map.of("type", "touchEnd", "touchPoints", List.of()));
  }

  /// Presses a key in the element that has the focus.
  void press(Keys key) {
    new Actions(driver).sendKeys(key).perform();
  }

  /// What the page complained of since the last call.
  List<String> complaints() {
    return driver.manage().logs().get(LogType.BROWSER).getAll().stream().map(LogEntry::getMessage).toList();
  }

  /// Addresses on a network that were asked for since the last call.
  List<String> requests() {
    return driver.manage().logs().get(LogType.PERFORMANCE).getAll().stream().map(LogEntry::getMessage)
        .filter(message -> message.contains("\"Network.requestWillBeSent\""))
        .map(message -> message.replaceFirst("(?s).*\"request\":\\{.*?\"url\":\"([^\"]*)\".*", "$1"))
        .filter(address -> address.matches("(http|ws)s?:.*")).toList();
  }

  @Override
  public void close() {
    driver.quit();
  }
}
