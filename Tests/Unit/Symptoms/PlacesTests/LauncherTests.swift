import Places
import Testing

/// A frame through which every error of a start passes is not the place of one.
struct LauncherTests {
  @Test(arguments: [("main", true), ("openTill", false)])
  func theMainMethodOfAnApplicationIsKnownWhateverItsLineSays(method: String, isLauncher: Bool) {
    let sources = ProjectSources(paths: ["org/shop/ShopApplication.java"]) { _ in
      "builder\n  .run(args);\n"
    }
    let frame = "\tat org.shop.ShopApplication.\(method)(ShopApplication.java:2)"
    #expect(sources.files(namedIn: [frame]).map(\.kind) == [isLauncher ? .launcher : .position])
  }
}
