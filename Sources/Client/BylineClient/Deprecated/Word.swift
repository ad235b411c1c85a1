/// The former name of ``OpenEnum``.
@available(*, deprecated, renamed: "OpenEnum")
public typealias Word<Vocabulary> = OpenEnum<Vocabulary>
